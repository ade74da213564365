import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Pod } from 'course/kit';
import { partNames } from '#cluster';
import type { Scene } from '#scene';
import type { MachineNews } from '#small-cluster';
import { type Exercise, readCatalog, secretFiles } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/index.ts';
import { SimulatedBackend } from '../client/simulated-backend.ts';
import { adminToken, beginDiagnosis } from '../diagnosis/begin-diagnosis.ts';
import { PaperMachine } from '../kubernetes/node/ordering/paper-machine.ts';
import { castCore } from '../supervisor/core-cast.ts';
import { readCoreCode } from '../supervisor/core-code.ts';
import { CoreProcess } from '../supervisor/core-process.ts';
import { TakenFiles } from '../supervisor/taken-files.ts';
import { performScene } from './perform-scene.ts';
import type { SceneConnection } from './scene-connection.ts';
import type { SceneEvent } from './scene-event.ts';

/** Plays a scene on a simulated cluster. The references stand in the place of the learner's files of `own`. Gives all events. */
export async function rehearseScene(scene: Scene, own: readonly string[]): Promise<SceneEvent[]> {
  const root = mkdtempSync(join(tmpdir(), 'course-scene-'));
  const catalog = readCatalog(courseRoot);
  const events: SceneEvent[] = [];
  let core: CoreProcess | undefined;
  try {
    for (const { id, answerKey, file } of catalog)
      if (own.includes(id)) cpSync(join(answerKey, secretFiles.reference), join(root, file));
    const beginning = beginDiagnosis(Date.now());
    core = await CoreProcess.start(await castParts(catalog, own, root), beginning);
    const backend = new SimulatedBackend(core, { ...beginning, adminToken, Machine: SceneMachine });
    await backend.pass(2);
    const tell = (event: SceneEvent) => void events.push(event);
    const text = await performScene(scene, connect(backend, root), { tell });
    return [...events, { kind: 'end', ok: true, text }];
  } catch (error) {
    return [...events, { kind: 'end', ok: false, text: (error as Error).message }];
  } finally {
    core?.kill();
    rmSync(root, { recursive: true, force: true });
  }
}

async function castParts(catalog: readonly Exercise[], own: readonly string[], root: string) {
  const exercises = catalog.filter(({ id }) => partNames.includes(id as never));
  return castCore(await readCoreCode(), { exercises, own, files: new TakenFiles(root) });
}

function connect(backend: SimulatedBackend<SceneMachine>, root: string): SceneConnection {
  const authorization = [`Bearer ${adminToken}`];
  return {
    root,
    async ask(request) {
      const sent =
        'web' in request
          ? { web: { ...request.web, headers: { ...request.web.headers, authorization } } }
          : request;
      return (await backend.exchange([sent], [])).answers[0]!;
    },
    pause: () => backend.pass(0.2),
    async visit(address, port) {
      const { dial } = await backend.ask({ dial: { address, port } }, 'dial');
      if (typeof dial === 'string') return undefined;
      const pods: Pod[] = JSON.parse((await backend.send('GET', '/api/v1/pods', {})).text).items;
      return pods.find(({ status }) => status?.podIP === dial.address)?.metadata?.name;
    },
  };
}

/** It runs nothing, but a container whose script is `sleep 3; exit 1` ends as that says. */
class SceneMachine extends PaperMachine {
  override readonly images = new Set(['web', 'busybox']);
  readonly #clock: { now(): number };
  readonly #startedAt = new Map<string, number>();

  constructor(clock: { now(): number }) {
    super(clock);
    this.#clock = clock;
  }

  override takeNews(): MachineNews[] {
    const now = this.#clock.now();
    const ends = this.ordered('start-container').flatMap(({ id, container }) => {
      const [, seconds, code] =
        /^sleep (\d+); exit (\d+)$/.exec(container.command?.at(-1) ?? '') ?? [];
      if (!seconds || !this.running.includes(id)) return [];
      if (!this.#startedAt.has(id)) this.#startedAt.set(id, now);
      const isOver = now - this.#startedAt.get(id)! >= Number(seconds) * 1000;
      return isOver ? [this.end(id, Number(code))] : [];
    });
    return [...ends, ...super.takeNews()];
  }
}
