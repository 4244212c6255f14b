"""The jars and bundles of variants, from the experiment's file to the driver."""

import shutil
import subprocess
from contextlib import suppress
from functools import partial
from pathlib import Path
from unittest.mock import patch

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.checksums import sha256_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import ExperimentError, setting_defaults
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.variant_files import (
    applied_variant,
    identified,
    located,
    with_checksums,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_build import describe_build
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.staged_files import (
    STAGE,
    StageError,
    install,
    remove,
)

from tests.e2e.services.builds import write_bundle, write_jar

run = partial(subprocess.run, check=True)
BOTH = ["lambdafs", "hopsfs"]


@pytest.fixture(scope="module")
def work(tmp_path_factory):
    directory = tmp_path_factory.mktemp("work")
    write_bundle(directory / "build", 5, 5)
    write_jar(directory / "jars/mine.jar", 7)
    return directory


def files_of(work, recorded=None, systems=BOTH, **variants):
    return identified(located({"variants": variants}, work / "compare.yml"), systems, recorded or {})


def staged(stage, uploads):
    for file in install(stage, uploads, run):
        shutil.copy(file["source"], file["dest"])
    return install(stage, uploads, run)


def test_a_host_gets_the_jars_whose_checksums_label_the_runs(work, tmp_path):
    variants = {"bundle": {"software": "build"}, "both": {"software": "build", "jar": "jars/mine.jar"}}
    files, stage = files_of(work, **variants), tmp_path / "stage"
    assert staged(stage, files["both"]["uploads"]) == []
    for name, changes in variants.items():
        applied, parts = applied_variant({"variant": name, "changes": changes}, files), files[name]["parts"]
        paths = {**applied["software"], "jar": applied["namenodes"]["jar"]}
        on_host = {key: stage / Path(path).relative_to(STAGE) for key, path in paths.items()}
        assert describe_build(on_host["hadoop_home"])["checksum"] == parts["hadoop"]
        assert sha256_of(on_host["benchmark_dir"] / setting_defaults()["jar"]) == parts["utility"]
        assert [sha256_of(on_host["jar"])] == [applied["namenodes"]["checksum"]] == parts["namenode_jars"]
    assert files["both"]["parts"]["namenode_jars"] == [sha256_of(work / "jars/mine.jar")]
    assert "mine.jar" not in str(with_checksums({"variants": variants}, files))
    assert remove(stage, check_mode=True)
    assert remove(stage, check_mode=False)
    assert not stage.exists()


def test_a_jar_that_changed_after_the_plan_is_not_installed(work, tmp_path):
    write_jar(tmp_path / "mine.jar", 1)
    uploads = files_of(work, mine={"jar": str(tmp_path / "mine.jar")})["mine"]["uploads"]
    write_jar(tmp_path / "mine.jar", 2)
    assert [file["source"] for file in staged(tmp_path / "stage", uploads)] == [str(tmp_path / "mine.jar")]


@pytest.mark.parametrize("name", ["mine", "link", "empty"])
def test_a_directory_of_the_user_is_neither_used_nor_deleted(tmp_path, name):
    (tmp_path / "empty").mkdir(0o700)
    (tmp_path / "mine").mkdir()
    (tmp_path / "mine/notes").touch()
    install(tmp_path / "other", [], run)
    (tmp_path / "link").symlink_to("other")
    before = sorted(tmp_path.rglob("*"))
    with pytest.raises(StageError):
        install(tmp_path / name, [], run)
    assert not remove(tmp_path / name, check_mode=False)
    assert sorted(tmp_path.rglob("*")) == before


def test_files_of_the_user_beside_the_variants_stay(work, tmp_path):
    uploads, stage = files_of(work, mine={"software": "build"})["mine"]["uploads"], tmp_path / "stage"
    staged(stage, uploads)
    name = uploads[0]["checksum"]
    for left in (f"{name}.partial/bin", f"{name}.bak/bin"):
        (stage / left).mkdir(parents=True)
    for left in (f"{name}.jar.uploaded", f".ansible_tmpa_1b2c3d{name}.uploaded", "my notes"):
        (stage / left).touch()
    (stage / "current").symlink_to(name)
    assert [remove(stage, check_mode) for check_mode in (True, False, False)] == [True, True, False]
    kept = {path.name for path in stage.iterdir()}
    assert kept == {f"{name}.bak", "my notes", "current", "created-by-lambdafs.cluster"}
    assert staged(stage, uploads) == []


@pytest.mark.parametrize("step", ["touch", "rmdir"])
@pytest.mark.parametrize("is_resumed", [True, False])
def test_a_directory_that_an_interruption_left_without_its_mark_is_still_ours(tmp_path, step, is_resumed):
    stage = tmp_path / "stage"
    with patch.object(Path, step, side_effect=KeyboardInterrupt), suppress(KeyboardInterrupt):
        install(stage, [], run)
        remove(stage, check_mode=False)
    if is_resumed:
        install(stage, [], run)
        assert stage.stat().st_mode & 0o1777 == 0o755
    assert remove(stage, check_mode=False)
    assert not stage.exists()


def test_a_partly_deleted_archive_is_installed_again(work, tmp_path):
    uploads, stage = files_of(work, mine={"software": "build"})["mine"]["uploads"][:1], tmp_path / "stage"
    staged(stage, uploads)
    before = sorted(stage.rglob("*"))
    with patch("os.rmdir", side_effect=KeyboardInterrupt), pytest.raises(KeyboardInterrupt):
        remove(stage, check_mode=False)
    staged(stage, uploads)
    assert sorted(stage.rglob("*")) == before


@pytest.mark.parametrize(
    ("variant", "named"),
    [
        ({"jar": "mine.jar"}, "does not exist"),
        ({"jar": "build/BasicTest.jar"}, "OpenWhiskHandler"),
        ({"software": "jars"}, "SHA256SUMS"),
    ],
)
def test_a_wrong_path_is_named(work, variant, named):
    with pytest.raises(ExperimentError, match=named):
        files_of(work, mine=variant)


def test_a_bundle_that_was_rebuilt_without_its_checksums_is_rejected(work, tmp_path):
    shutil.copy(work / "build/SHA256SUMS", write_bundle(tmp_path))
    with pytest.raises(ExperimentError, match=r"hadoop-lambdafs\.tar\.gz has changed"):
        files_of(work, mine={"software": str(tmp_path)})


def test_a_bundle_with_another_hopsfs_is_rejected_if_hopsfs_is_measured(work):
    recorded = {"hadoop-hopsfs.tar.gz": {"source": "", "checksum": "sha256:0"}}
    assert files_of(work, recorded, ["lambdafs"], mine={"software": "build"})
    with pytest.raises(ExperimentError, match=r"hadoop-hopsfs\.tar\.gz differs"):
        files_of(work, recorded, mine={"software": "build"})
