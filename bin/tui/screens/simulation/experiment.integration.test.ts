// Plays the lessons' real experiments through the terminal's reducers.

import { seededRandom } from 'course/kit';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { getStoryOwner } from '../../../../cluster/index.ts';
import type { Experiment } from '../../../../content/index.ts';
import { readCatalog } from '../../../../exercises/index.ts';
import { drawCluster } from '../../../../exercises/simulation/index.ts';
import {
  courseRoot,
  openSimulation as openSimulator,
  type SimulationInput,
  type Simulator,
} from '../../../../grader/index.ts';
import { buildOutline, getCorePath } from '../../../../learner/index.ts';
import {
  describeNextMove,
  getCurrentMoment,
  getStop,
  judgePrediction,
  markedCluster,
  type SimulationState,
  simulationReducers,
} from '../../../../presenter/index.ts';
import { getCourseLessons } from '../../../../test/support/course-lessons.ts';
import { nightlyUnless } from '../../../../test/support/nightly.ts';
import { plainText } from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import { activateLanguage } from '../../../choose-language.ts';
import { drawFrame } from '../../app-frame.ts';
import {
  type AppState,
  frontScreen,
  pressKey,
  type Transition,
  tickClock,
} from '../../app-state.ts';
import { createFixturePorts } from '../../fixture/ports.ts';
import { fixtureSettings } from '../../fixture/session.ts';
import { createScreenContext } from '../../session/create-screen-context.ts';
import { navigate, openFirstScreens } from '../../session/navigation.ts';
import { expectGolden } from '../../testing/golden.ts';
import { openSimulation } from './open-simulation.ts';

const catalog = readCatalog(courseRoot);
const experiments = ['en', 'zh-CN'].flatMap((language) =>
  getCourseLessons(language).flatMap(({ id, blocks }) =>
    blocks.flatMap((block) =>
      block.type === 'simulation' && block.experiment
        ? [{ lesson: id, language, id: block.name, experiment: block.experiment }]
        : [],
    ),
  ),
);

const simulators = new Map<string, Simulator>();
beforeAll(async () => {
  for (const id of new Set(experiments.map(({ id }) => id))) {
    const owner = [...catalog, getStoryOwner(courseRoot)].find((each) => each.id === id)!;
    simulators.set(id, await openSimulator({ owner, catalog }));
  }
});
afterAll(async () => {
  activateLanguage('en');
  for (const simulator of simulators.values()) await simulator.close();
});

/** The terminal UI at 80x24, with a real simulator behind it. */
class Player {
  app: AppState;
  /** Runs repeat a lot, and the story takes a while to start. */
  readonly #runs = new Map<string, ReturnType<Simulator['begin']>>();

  constructor(screenReader = false) {
    const context = createScreenContext(createFixturePorts(), { ...fixtureSettings, screenReader });
    const { screens } = openFirstScreens(context);
    const idle = { help: null, message: null, resetMessage: null, disabledKey: null };
    this.app = { ...idle, context, screens, lastVerdict: null };
  }

  get state(): SimulationState {
    return frontScreen(this.app) as SimulationState;
  }

  get screen(): string {
    return drawFrame(this.app).map(plainText).join('\n');
  }

  async open(id: string, experiment?: Experiment): Promise<void> {
    const { screens, context } = this.app;
    const opened = navigate(screens, openSimulation(id, context, experiment).navigation, context);
    await this.#apply({ state: { ...this.app, screens: opened.screens }, effects: opened.effects });
  }

  async press(...keys: string[]): Promise<void> {
    for (const key of keys)
      await this.#apply(key === 'tick' ? tickClock(this.app) : pressKey(this.app, key));
  }

  /** Presses the key that the experiment asks for. */
  follow(answer = 1): Promise<void> {
    const keys = { predict: String(answer), move: 'space', result: 'enter' };
    return this.press(keys[getStop(this.state)!.phase]);
  }

  async #apply({ state, effects }: Transition): Promise<void> {
    this.app = state;
    if (!effects.some(({ effect }) => effect === 'play' || effect === 'send-inputs')) return;
    const moments = await this.#play(this.state.id, this.state.seed, this.state.inputs);
    const action = { type: 'simulation-started', runId: this.state.runId, moments } as const;
    const next = simulationReducers[action.type](this.state, action);
    this.app = { ...state, screens: [...state.screens.slice(0, -1), next] };
  }

  #play(id: string, seed: number, inputs: readonly SimulationInput[]) {
    const key = JSON.stringify([id, seed, inputs]);
    if (!this.#runs.has(key)) this.#runs.set(key, simulators.get(id)!.begin(seed, inputs));
    return this.#runs.get(key)!;
  }
}

const squeeze = (text: string): string => text.replace(/\s/g, '');

/** Lists what has to be on screen, in full, at the current stop. */
function listRequiredText(state: SimulationState): string[] {
  const { phase, task } = getStop(state)!;
  const moment = getCurrentMoment(state)!;
  const cluster = markedCluster(moment, []);
  const picture = cluster ? drawCluster(cluster, { columns: 76, rows: 15 }) : moment.picture;
  const texts = {
    predict: () => {
      const { question, options } = task.prediction!;
      return [task.instruction, question, ...options, `1-${options.length} ${t('key::predict')}`];
    },
    move: () => [task.instruction, describeNextMove(state), ...moment.sentences],
    result: () => [task.result, judgePrediction(state)?.text ?? '', ...moment.sentences],
  };
  return [...picture.map((row) => row.map(({ text }) => text).join('')), ...texts[phase]()];
}

it('every core lesson has an experiment in both languages', () => {
  const core = getCorePath(buildOutline(getCourseLessons(), catalog));
  for (const { kind, id } of core) {
    if (kind === 'lesson')
      expect(
        experiments.filter(({ lesson }) => lesson === id),
        id,
      ).toHaveLength(2);
  }
});

describe.each(experiments)('$lesson in $language', ({ lesson, language, id, experiment }) => {
  beforeAll(() => void activateLanguage(language));

  it('fits at 80x24 at every stop, and hides each result until its task is done', async () => {
    const player = new Player();
    await player.open(id, experiment);
    const transcript: string[] = [];
    for (let stop = getStop(player.state); stop; stop = getStop(player.state)) {
      const { state, screen } = player;
      for (const text of listRequiredText(state))
        expect(squeeze(screen), screen).toContain(squeeze(text));
      expect(screen, 'a row is cut off').not.toMatch(/… *$/m);
      expect(squeeze(screen).includes(squeeze(stop.task.result))).toBe(stop.phase === 'result');
      if (stop.phase === 'result') transcript.push(screen.replace(/\s*\n/g, '\n'));
      await player.follow();
    }
    // Each result is recorded with its picture, so a change that makes it untrue shows up.
    if (language === 'en')
      expectGolden(
        import.meta.dirname,
        `experiments/${lesson.replace('/', '-')}`,
        transcript.join('\n\n'),
      );
  });

  // The keys are the same in every language.
  it(
    'can be followed to the end after any keys, in any order',
    nightlyUnless(language === 'en'),
    async () => {
      const player = new Player();
      await player.open(id, experiment);
      const script = player.state.moments;
      for (const [index, input] of player.state.inputs.entries()) {
        if (input.do === 'choose')
          expect(script[index]!.choices.filter(({ why }) => !why).map(({ id }) => id)).toContain(
            input.id,
          );
      }
      expect(script).toHaveLength(player.state.inputs.length + 1);

      const keys = [
        ...'123123rjgGnwef',
        'left',
        'esc',
        'tick',
        ...Array(6).fill(['space', 'enter']).flat(),
      ];
      for (let seed = 1; seed <= 3; seed++) {
        const random = seededRandom(seed);
        for (let turn = 0; turn < 60; turn++) {
          await player.press(keys[random.intn(keys.length)]!);
          if (player.state.kind !== 'simulation') await player.open(id, experiment);
          if (!player.state.guide && random.intn(2) === 0) await player.press('e');
          const stop = getStop(player.state);
          if (!stop) continue;
          expect(getCurrentMoment(player.state)).toEqual(script[stop.position]);
          const hasPredicted = stop.taskIndex in player.state.guide!.predictions;
          expect(hasPredicted || stop.phase === 'predict' || !stop.task.prediction).toBe(true);
        }
        if (!player.state.guide) await player.press('e');
        for (let turn = 0; turn < 100 && player.state.guide; turn++) await player.follow();
        expect(player.state.guide).toBeUndefined();
        expect(getCurrentMoment(player.state)).toEqual(script.at(-1));
        await player.press('e');
      }
    },
  );
});

describe('the experiments on the store', () => {
  const find = (lesson: string) => experiments.find((each) => each.lesson === lesson)!;
  const { id, experiment } = find('etcd/revisions');
  beforeAll(() => void activateLanguage('en'));

  it('waits for a prediction, and then says whether it was right', async () => {
    const player = new Player();
    await player.open(id, experiment);
    await player.press('space', 'enter');
    expect(player.screen).toContain('Make a prediction first');
    await player.press('2', 'space', 'space', 'space');
    expect(player.screen).toContain('You predicted it: Revision 3');
    await player.press('e', '3', 'space', 'space');
    expect(player.screen).toContain('Not quite. The answer: Revision 3');
  });

  it("resumes each lesson's run separately, and apart from the exercise's", async () => {
    const player = new Player();
    await player.open(id, experiment);
    await player.press('2', 'space', 'space', 'enter', 'esc');
    await player.open(id, find('etcd/watch').experiment);
    expect(player.screen).toContain('Task 1 of 3');
    await player.press('esc');
    await player.open(id);
    expect(player.screen).toContain('moment 0');
    await player.press('esc');
    await player.open(id, experiment);
    expect(player.screen).toContain('Task 2 of 3');
  });

  it("switches to the learner's passing files only for free play", async () => {
    const player = new Player();
    await player.open(id, experiment);
    const afterPassing = { ...player.state, passed: [id] };
    player.app = { ...player.app, screens: [afterPassing] };
    await player.press('f');
    expect(player.state.learnerParts).toEqual([id]);
    await player.press('e');
    expect(player.state.learnerParts).toEqual([]);
  });

  it("doesn't reopen as rewound after steps that were pressed while it loaded", async () => {
    const player = new Player();
    const { screens, context } = player.app;
    const loading = navigate(screens, openSimulation(id, context).navigation, context);
    player.app = { ...player.app, screens: loading.screens };
    for (const key of ['space', 'space', 'esc']) player.app = pressKey(player.app, key).state;
    await player.open(id);
    expect(player.screen).toMatch(/moment 2 *\n/);
  });

  it('reads out every step of a move to a screen reader', async () => {
    const player = new Player(true);
    await player.open('apiserver/registry', find('apiserver/registry').experiment);
    await player.press('1', 'space', 'space');
    expect(player.screen).toMatch(/Authentication:.*Validation:.*Press Space to take a step/s);
  });
});
