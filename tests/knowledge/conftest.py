from tests.newsletter.own_servers import only_own_servers as only_own_servers
