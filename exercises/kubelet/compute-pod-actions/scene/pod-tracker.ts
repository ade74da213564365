import { hashContainer, type PodSpec, type RuntimeContainer } from 'course/kit';
import {
  type ActionsCall,
  type CallSummary,
  type ClusterPicture,
  inEnglish,
  joinItems,
  learnerPart,
  type Mismatch,
  mapPods,
  msg,
  type Phrase,
  t,
  translatePhrase,
} from '#scene';
import type { ItemPicture } from '#simulation';
import { formatActions, listActions } from './actions.ts';

/** The name of the function that the learner implements. */
export const functionName = 'computePodActions';
const partLabel = msg('scene::your function');
const sandboxStep = 3;

/** A Pod in the scene, and the actions that the learner's function should return for it. */
export interface PodScenario {
  readonly name: string;
  readonly spec: PodSpec;
  /** The exercise step that handles this Pod once it has a sandbox. */
  readonly step: number;
  /**
   * The actions that the brief requires, keyed by the Pod's observed state in English. Other states
   * aren't checked.
   */
  readonly expectedActions: Readonly<Record<string, readonly Phrase[]>>;
  /** The observed state that the scene waits for. */
  readonly keyState: string;
  /** Explains the call in the key state. If absent, that call is shown only if it's wrong. */
  readonly explanation?: string;
  /** The number of container runs that the Pod must reach before its scenario is complete. */
  readonly runs: number;
}

/**
 * Tracks one Pod through the calls to the learner's function. It formats each call's input as a
 * state (`app exited with 1`) and its result as actions (`start app`), and compares that text with
 * the scenario's. In the picture, `mine` highlights what the learner's code did.
 */
export class PodTracker {
  readonly scenario: PodScenario;
  /** The first incorrect result. */
  mistake: Mismatch | undefined;
  /** The picture's items: container runs keyed by ID, plus any wrong or missing action. */
  readonly #items = new Map<string, ItemPicture>();
  readonly #seenStates = new Set<string>();
  /**
   * Whether the learner's code, rather than the reference solution, last started each container.
   */
  readonly #startedByLearner = new Map<string, boolean>();

  constructor(scenario: PodScenario) {
    this.scenario = scenario;
  }

  /** Adds a row for the learner's function, and one for each Pod's container runs. */
  static draw(picture: ClusterPicture, trackers: readonly PodTracker[]): ClusterPicture {
    const rows = trackers.map((tracker) => ({
      name: `${tracker.scenario.name} (${tracker.scenario.spec.restartPolicy ?? 'Always'})`,
      items: [...tracker.#items.values()],
    }));
    const isMine = (name: string) =>
      trackers.some(
        (tracker) =>
          tracker.scenario.name === name && [...tracker.#startedByLearner.values()].includes(true),
      );
    return {
      ...mapPods(picture, (pod) => ({ ...pod, mine: isMine(pod.name) })),
      parts: [learnerPart(partLabel, { note: t('controls the runs of these Pods:') }), ...rows],
    };
  }

  get isComplete(): boolean {
    return this.hasSeen(this.scenario.keyState) && this.#items.size >= this.scenario.runs;
  }

  hasSeen(observed: string): boolean {
    return this.#seenStates.has(observed);
  }

  /**
   * Records a call. Returns a description if it's the first call in the key state or the first
   * mistake.
   */
  handleCall(call: ActionsCall): CallSummary | undefined {
    const { name, expectedActions, keyState, explanation, step } = this.scenario;
    for (const run of call.args[1].containers.toReversed()) {
      const mine = (this.#items.get(run.id) ?? { mine: this.#startedByLearner.get(run.name) }).mine;
      this.#items.set(run.id, { text: describeRun(run, call), mine });
    }
    const observed = inEnglish(() => describePodState(call));
    const actions = listActions(call);
    const mine = !call.stoodIn?.length;
    for (const started of call.result.start) this.#startedByLearner.set(started, mine);
    const expected = expectedActions[observed];
    const answered = formatActions(actions);
    const isFirst = !this.hasSeen(observed);
    this.#seenStates.add(observed);
    if (!expected || this.mistake) return undefined;
    const state = describePodState(call);
    const asked = `${functionName}(Pod ${name}: ${state})`;
    const summary = {
      asked,
      answered,
      arrow: { from: t(partLabel), to: name, label: answered, mine },
    };
    if (actions.map(inEnglish).join() === expected.map(inEnglish).join())
      return isFirst && observed === keyState && explanation
        ? { ...summary, meaning: t(explanation) }
        : undefined;
    this.#markMistake(actions, expected);
    const blamed = observed === 'new' ? sandboxStep : step;
    this.mistake = {
      expected: t('"{actions}" for Pod {name} ({state})', {
        actions: formatActions(expected),
        name,
        state,
      }),
      actual: t('your function returned "{actions}"', { actions: answered }),
      advice: t('See step {step}.', { step: blamed }),
      steps: [blamed],
    };
    return { ...summary, meaning: '' };
  }

  /** Shows the first wrong or missing action. A row only has space for one next to the runs. */
  #markMistake(actions: readonly Phrase[], expected: readonly Phrase[]): void {
    const wrong = findExtra(actions, expected);
    const action = wrong ?? findExtra(expected, actions);
    if (action)
      this.#items.set(inEnglish(action), {
        text: translatePhrase(action),
        state: wrong ? 'wrong' : 'missing',
      });
  }
}

/** Describes the latest run of each container, such as `setup exited with 0, app runs`. */
function describePodState(call: ActionsCall): string {
  const [{ spec }, { sandboxes, containers: runs }] = call.args;
  if (sandboxes.length + runs.length === 0) return t('scene::new');
  if (sandboxes[0]?.state !== 'Ready' || sandboxes[0].ip === '') return t('scene::no sandbox');
  const latest = [...(spec!.initContainers ?? []), ...spec!.containers].flatMap(
    ({ name }) => runs.find((run) => run.name === name) ?? [],
  );
  return joinItems(latest.map((run) => describeRun(run, call)));
}

function describeRun({ name, state, exitCode, specHash }: RuntimeContainer, { args }: ActionsCall) {
  if (state === 'Exited')
    return t('scene::{name} exited with {code}', { name, code: String(exitCode) });
  if (state !== 'Running') return t('scene::{name} starts', { name });
  const container = args[0].spec!.containers.find((each) => each.name === name);
  return container && hashContainer(container) !== specHash
    ? t('{name} runs an old image', { name })
    : t('scene::{name} runs', { name });
}

/** Returns the first action that isn't among the others. */
function findExtra(actions: readonly Phrase[], others: readonly Phrase[]): Phrase | undefined {
  return actions.find((action) => !others.map(inEnglish).includes(inEnglish(action)));
}
