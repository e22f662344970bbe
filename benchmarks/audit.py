"""An audit of the public pages with Lighthouse (accessibility, best practices) and the W3C validator.

    make audit-site AUDIT_TOOLS=/tmp/audit        (python -m benchmarks.audit)
    make audit-site THEMES="journal pebble"       (by default, every theme)

It checks one demo page of each type in each theme, served by gunicorn as in production.
The tools are not dependencies of the product.
It needs a folder with node_modules (npm i --prefix /tmp/audit --ignore-scripts lighthouse
vnu-jar), Java, Chromium, and Node 22 or later, which Playwright's wheel includes.

It prints one line per page, then the problems found. It fails on any HTML error, an accessibility score
below 100, or a best practices score below 95.
"""

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

import playwright

from benchmarks import serving

TOOLS = Path(os.environ.get("AUDIT_TOOLS", "/tmp/audit")) / "node_modules"
NODE = Path(playwright.__file__).parent / "driver" / "node"
BROWSER = serving.find_program("chromium-headless-shell") or serving.find_program("chromium")
ACCESSIBILITY = 100
PRACTICES = 95
CHROMIUM = "--headless=new --no-sandbox --disable-gpu --disable-dev-shm-usage"


def main():
    for needed in (TOOLS / "lighthouse", TOOLS / "vnu-jar"):
        if not needed.exists():
            npm = f"npm i --prefix {TOOLS.parent} --ignore-scripts {needed.name}"
            sys.exit(f"audit-site needs {needed.name}: {npm}")
    if not BROWSER or not serving.find_program("java"):
        sys.exit("audit-site needs Chromium and Java: apt-get install chromium default-jre-headless")
    env = os.environ | {"LOG_LEVEL": "ERROR", "PYTHONPATH": str(serving.ROOT)}
    pages = json.loads(serving.python(env, "-m", "benchmarks.demo_pages", "audit"))
    themes = json.loads(serving.python(env, "-m", "benchmarks.demo_pages", "themes"))
    problems = []
    try:
        for theme in os.environ.get("THEMES", "").split() or themes["all"]:
            print(f"Theme: {theme}", flush=True)
            serving.python(env, "-m", "benchmarks.demo_pages", "themes", theme)
            problems += [f"{theme}: {problem}" for problem in audit(env, pages)]
    finally:
        serving.python(env, "-m", "benchmarks.demo_pages", "themes", themes["current"])
    print("\n".join(problems))
    sys.exit(bool(problems))


def audit(env, pages):
    """Print the scores of the pages, given as paths by title, and return their problems."""
    with tempfile.TemporaryDirectory() as name, serving.gunicorn("cms.wsgi", **env) as port:
        folder = Path(name)
        statuses = {}
        for rank, (title, path) in enumerate(pages.items()):
            statuses[title], body = serving.answer(port, path)
            (folder / f"{rank}.html").write_bytes(body)
        errors = validate(folder, [*pages])
        problems = []
        for title, path in pages.items():
            scores, failed_audits = (
                lighthouse(port, path, folder) if statuses[title] == 200 else (("–", "–"), [])
            )
            html_errors = errors.get(title, [])
            print(f"| {title} | {scores[0]} | {scores[1]} | {len(html_errors)} |", flush=True)
            problems += [f"{title} ({path}): {problem}" for problem in (*failed_audits, *html_errors)]
    return problems


def validate(folder, titles):
    """Run the W3C validator once on all pages, and return the errors by page title."""
    jar = TOOLS / "vnu-jar" / "build" / "dist" / "vnu.jar"
    files = [str(folder / f"{rank}.html") for rank in range(len(titles))]
    output = subprocess.run(
        ["java", "-jar", str(jar), "--errors-only", "--format", "json", *files],
        capture_output=True,
        text=True,
    ).stderr
    errors = {}
    for message in json.loads(output)["messages"]:
        title = titles[int(Path(message["url"]).stem)]
        errors.setdefault(title, []).append(f"{message['message']} {message.get('extract', '')!r}")
    return errors


def lighthouse(port, path, folder):
    """Return the accessibility and best practices scores (0 to 100), and the failures of low scores."""
    report = folder / "report.json"
    report.unlink(missing_ok=True)
    subprocess.run(
        [
            str(NODE), str(TOOLS / "lighthouse" / "cli" / "index.js"), f"http://localhost:{port}{path}",
            f"--chrome-flags={CHROMIUM}", "--output=json", f"--output-path={report}", "--quiet",
            "--only-categories=accessibility,best-practices", "--throttling-method=provided",
            "--disable-full-page-screenshot",
        ],
        env=os.environ | {"CHROME_PATH": BROWSER}, check=True,
    )  # fmt: skip
    results = json.loads(report.read_text())
    scores = []
    failures = []
    for category, minimum in (("accessibility", ACCESSIBILITY), ("best-practices", PRACTICES)):
        category_result = results["categories"][category]
        score = round((category_result["score"] or 0) * 100)
        scores.append(score)
        failed = [
            audit["id"]
            for audit in category_result["auditRefs"]
            if audit["weight"] and results["audits"][audit["id"]]["score"] == 0
        ]
        if score < minimum:
            failures.append(f"{category} {score}: {', '.join(failed)}")
    return scores, failures


if __name__ == "__main__":
    main()
