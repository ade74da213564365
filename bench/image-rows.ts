import { spawnSync } from 'node:child_process';
import { existsSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { explainWhyImagesCannotRun } from '../cluster/runtime/image-store/requirements.ts';
import { removeTree } from '../platform/index.ts';
import { LiveWorkspace } from '../test/support/live-workspace.ts';
import { getArchive } from '../test/support/test-images.ts';
import { findCpuMeters } from './cpu-time.ts';
import { measureInterleaved, median, runSync, timeRuns } from './measure.ts';
import { reportWaitingFor } from './report-waiting-for.ts';
import { createCpuRow, type Row, skipRow } from './row.ts';
import { writeLargeImage } from './write-large-image.ts';

/** A whole Debian, with a few small layers on top. */
const loadedImage = 'python-app:1';
const suppliedImage = 'busybox';
const podsPath = '/api/v1/namespaces/default/pods';
const maxStartRatios: Record<string, number> = { 'very first': 2.5, first: 2.5, later: 1.5 };
const maxMegabytes = 300;

/** Measures `course cluster load`, and Pods that run a loaded image. */
export async function* benchImages(course: string, folder: string): AsyncGenerator<Row> {
  const archive = getArchive(loadedImage);
  const missing = existsSync(archive)
    ? explainWhyImagesCannotRun()?.message
    : 'Run scripts/build-test-images.sh --nightly.';
  if (missing) return console.error(`*** SKIPPED: the images rows. ${missing} ***`);
  const workspace = new LiveWorkspace();
  const loadArgs = (file: string) => [
    course,
    'cluster',
    'load',
    file,
    '--workspace',
    workspace.root,
  ];
  const emptyStore = () => removeTree(join(workspace.root, '.course', 'images'));
  try {
    runSync(process.execPath, [course, 'init', workspace.root]);
    yield* await benchLoad(archive, folder, loadArgs, emptyStore);
    yield await benchMemory(archive, folder, loadArgs, emptyStore);
    yield* await benchPodStarts(workspace, () => runSync(process.execPath, loadArgs(archive)));
    yield await benchDisk(workspace);
  } finally {
    await workspace.remove();
  }
}

type LoadArgs = (archive: string) => string[];

async function benchLoad(
  archive: string,
  folder: string,
  loadArgs: LoadArgs,
  emptyStore: () => void,
): Promise<Row[]> {
  const [measureCpu] = findCpuMeters();
  if (!measureCpu || spawnSync('podman', ['--version']).status !== 0)
    return skipRow('image load', 'podman, and a cgroup or perf');
  const store = join(folder, 'podman');
  // Podman limits the length of its run directory's path.
  const runRoot = `/tmp/course-bench-podman-${process.pid}`;
  const podman = ['--root', store, '--runroot', runRoot, '--storage-driver', 'overlay'];
  const { ours, theirs } = await measureInterleaved(3, {
    ours() {
      emptyStore();
      return measureCpu(process.execPath, loadArgs(archive));
    },
    theirs() {
      const seconds = measureCpu('podman', [...podman, 'load', '--quiet', '--input', archive]);
      spawnSync('umount', [join(store, 'overlay')]);
      for (const path of [store, runRoot]) removeTree(path);
      return seconds;
    },
  });
  return [createCpuRow('loading an image', median(ours), 'podman load', median(theirs), 1)];
}

async function benchMemory(
  archive: string,
  folder: string,
  loadArgs: LoadArgs,
  emptyStore: () => void,
): Promise<Row> {
  const printPeak = `process.on('exit', () => console.log('peak', process.resourceUsage().maxRSS))`;
  const measurePeak = (file: string) => {
    emptyStore();
    const args = ['--import', `data:text/javascript,${printPeak}`, ...loadArgs(file)];
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    if (status !== 0) throw new Error(`Loading ${file} failed: ${stderr}`);
    return (Number(/^peak (\d+)/m.exec(stdout)![1]) * 1024) / 1e6;
  };
  reportWaitingFor('a 2 GB image to be written and loaded');
  const large = join(folder, 'large.tar');
  await writeLargeImage(large);
  const ours = measurePeak(large);
  rmSync(large);
  return {
    name: 'peak memory, loading 2 GB',
    ours,
    peer: `loading ${loadedImage}`,
    theirs: measurePeak(archive),
    unit: 'MB',
    target: `< ${maxMegabytes} MB`,
    met: ours < maxMegabytes,
  };
}

/**
 * A cluster merges an image's layers for its first Pod after each `up`. The very first Pod after a
 * `load` also waits for the files to be linked.
 */
async function benchPodStarts(workspace: LiveWorkspace, load: () => void): Promise<Row[]> {
  const timeStart = async (image: string) => {
    const [duration] = await timeRuns(1, () => startPod(workspace, image));
    await workspace.api.request('DELETE', podsPath);
    while ((await workspace.api.request('GET', podsPath)).items.length > 0) await pause();
    return duration!;
  };
  const contenders = { theirs: () => timeStart(suppliedImage), ours: () => timeStart(loadedImage) };
  const measureAfterRestart = (whileDown?: () => void) =>
    measureInterleaved(3, {
      async warmUp() {
        await workspace.down();
        whileDown?.();
        await workspace.up();
        return timeStart(suppliedImage);
      },
      ...contenders,
    });
  const veryFirst = await measureAfterRestart(load);
  const first = await measureAfterRestart();
  const later = await measureInterleaved(9, contenders);
  return Object.entries({ 'very first': veryFirst, first, later }).map(([which, samples]) => {
    const maxStartRatio = maxStartRatios[which]!;
    const ours = median(samples.ours);
    const theirs = median(samples.theirs);
    return {
      name: `${which} Pod of a loaded image`,
      ours,
      peer: 'a supplied image',
      theirs,
      unit: 'ms',
      target: `<= ${maxStartRatio}`,
      met: ours / theirs <= maxStartRatio,
    };
  });
}

/** Counts the store, the unpacked image and everything else that the cluster keeps. */
async function benchDisk(workspace: LiveWorkspace): Promise<Row> {
  const measureDisk = () => {
    const { stdout } = spawnSync('du', ['-sk', dirname(workspace.root)], { encoding: 'utf8' });
    return (Number.parseInt(stdout, 10) * 1024) / 1e6;
  };
  await startPod(workspace, loadedImage);
  const theirs = measureDisk();
  await timeRuns(9, () => startPod(workspace, loadedImage));
  return {
    name: 'disk for ten replicas',
    ours: measureDisk(),
    peer: 'for one',
    theirs,
    unit: 'MB',
  };
}

/** Creates a Pod and waits until it's Running. */
async function startPod({ api }: LiveWorkspace, image: string): Promise<void> {
  reportWaitingFor(`a Pod with the image ${image} to be Running`);
  const containers = [{ name: 'app', image, command: ['sleep', '1000'] }];
  const { metadata } = await api.request('POST', podsPath, {
    metadata: { generateName: 'sleeper-' },
    spec: { containers, terminationGracePeriodSeconds: 1 },
  });
  const path = `${podsPath}/${metadata.name}`;
  while ((await api.request('GET', path)).status.phase !== 'Running') await pause();
}

function pause(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, 5));
}
