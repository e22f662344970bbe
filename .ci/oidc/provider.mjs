// A real OpenID Connect provider for tests/browser/test_work_account.py.
//
//   node provider.mjs CALLBACK_URL ACCOUNTS
//
// ACCOUNTS is JSON: {subject: claims}. Any password is accepted. The first line printed is the issuer.
import { createServer } from "node:http";
import Provider from "oidc-provider";

const [callback, accounts] = [process.argv[2], JSON.parse(process.argv[3])];
const server = createServer().listen(0, "127.0.0.1", () => {
  const issuer = `http://127.0.0.1:${server.address().port}`;
  const provider = new Provider(issuer, {
    clients: [
      {
        client_id: "maillage",
        client_secret: "secret of the tests",
        redirect_uris: [callback],
        token_endpoint_auth_method: "client_secret_post",
      },
    ],
    claims: { email: ["email", "email_verified"], profile: ["name"] },
    // By default, a client that has a secret may do without PKCE. The site must always use it.
    pkce: { required: () => true },
    findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, ...accounts[sub] }) }),
  });
  server.on("request", provider.callback());
  console.log(issuer);
});
