"""Regenerates the manual's pictures in the lab: `make pictures`.

Redraws the README's figure from its stored results. Then runs the demo, which changes nothing if it ran before, and an
experiment. The status page is rendered by Chromium, which is found on PATH; CHROMIUM names another.
"""

from __future__ import annotations

import io
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path

from PIL import Image
from rich.console import Console
from rich.text import Text

ROOT = Path(__file__).resolve().parent.parent
PICTURES = ROOT / "docs" / "pictures"
REAL_RESULTS = ROOT / "docs" / "examples" / "cache"
EXPERIMENT = Path(__file__).with_suffix(".yml")
BROWSERS = ("chromium", "chromium-browser", "google-chrome")
# Otherwise it contacts its vendor's servers
BROWSER_OPTIONS = (
    "--headless",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--hide-scrollbars",
    "--force-device-scale-factor=2",
)
PAGE_SIZE = (1100, 1000)
TERMINAL_LINES = 45
COLOURS = 64


def run(command: Sequence[str], environment: Mapping[str, str]) -> str:
    """Run a command in the checkout, show what it prints, and return that."""
    printed = []
    with subprocess.Popen(
        command, cwd=ROOT, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8"
    ) as running:
        assert running.stdout is not None  # noqa: S101 # it is a pipe
        for line in running.stdout:
            sys.stdout.write(line)
            printed.append(line)
    if running.returncode:
        sys.exit(f"pictures: {' '.join(command)} ended with status {running.returncode}, expected 0: see above")
    return "".join(printed)


def terminal(output: str, title: str) -> str:
    """The end of a program's output, with its colours, as an SVG of a terminal."""
    output = output.replace(f" {Path.home()}/", " ~/")
    text = Text.from_ansi("\n".join([*output.rstrip().splitlines()[-TERMINAL_LINES:], ""]))
    console = Console(record=True, file=io.StringIO(), width=max(len(line) for line in text.plain.splitlines()))
    console.print(text, soft_wrap=True)
    # Without the external fonts: any monospaced font of the reader works
    return re.sub(r"@font-face \{.*?\}\s*", "", console.export_svg(title=title, unique_id="demo"), flags=re.DOTALL)


def browser() -> str:
    """The path of Chromium."""
    named = os.environ.get("CHROMIUM")
    found = next(filter(None, map(shutil.which, [named] if named else BROWSERS)), None)
    if not found:
        sys.exit(f"pictures: found no {named or 'Chromium'}, expected it on PATH: install it, or name it in CHROMIUM")
    return found


def screenshot(page: Path, picture: Path) -> None:
    """Take a screenshot of the upper part of a page with Chromium."""
    picture.unlink(missing_ok=True)
    with tempfile.TemporaryDirectory() as profile:
        options = [*BROWSER_OPTIONS, f"--user-data-dir={profile}", "--window-size={},{}".format(*PAGE_SIZE)]
        if os.geteuid() == 0:
            options.append("--no-sandbox")  # required as root
        done = subprocess.run(
            [browser(), *options, f"--screenshot={picture}", page.as_uri()], check=False, capture_output=True, text=True
        )
    if done.returncode or not picture.is_file():
        sys.exit(f"pictures: Chromium ended with status {done.returncode}, expected a picture: {done.stderr}")


def shrink(picture: Path, target: Path) -> None:
    """Save a picture with a reduced palette, which is enough for drawings."""
    with Image.open(picture) as image:
        image.convert("RGB").quantize(COLOURS, dither=Image.Dither.NONE).save(target, optimize=True)


def redraw(results: Path, picture: Path) -> None:
    """Draw the figure of stored results, and leave their directory as it is."""
    with tempfile.TemporaryDirectory() as output:
        run([sys.executable, "scripts/draw.py", str(results), "--output", output], os.environ)
        shrink(Path(output, "figure.png"), picture)


def main() -> None:
    """Generate all pictures."""
    browser()
    PICTURES.mkdir(exist_ok=True)
    redraw(REAL_RESULTS, PICTURES / "cache.png")
    demo = run(["make", "--no-print-directory", "demo"], os.environ | {"ANSIBLE_FORCE_COLOR": "true"})
    (PICTURES / "demo.svg").write_text(terminal(demo, "make demo"), encoding="utf-8")

    shown = subprocess.run([sys.executable, "-m", "lab", "env", "--json"], cwd=ROOT, check=True, capture_output=True)
    lab = os.environ | json.loads(shown.stdout)
    playbook = str(Path(sys.executable).with_name("ansible-playbook"))
    # Kept as long as the lab, so that another run reuses the measurements
    results = Path(lab["LAMBDAFS_LAB_STATE"], "pictures")
    page, drawn = results / "status.html", results / "status.png"
    run([playbook, "playbooks/status.yml", "-e", f"status_html={page}"], lab)
    screenshot(page, drawn)
    shrink(drawn, PICTURES / "status.png")

    series = ("-e", f"experiment_file={EXPERIMENT}", "-e", f"experiment_dir={results}")
    run([playbook, "playbooks/experiment.yml", *series], lab)
    for name in ("figure.png", "timeline.png", "latency.png"):
        shrink(results / "in-the-lab" / name, PICTURES / name)


if __name__ == "__main__":
    main()
