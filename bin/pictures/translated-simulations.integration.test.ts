import { seededRandom } from 'course/kit';
import { afterEach, expect, it } from 'vitest';
import { getStoryOwner } from '../../cluster/index.ts';
import { readCompleteChinese } from '../../content/testing/complete-chinese.ts';
import { listLessonSimulations, readCatalog, storyId } from '../../exercises/index.ts';
import { courseRoot, type SimulationFrame, type SimulationInput } from '../../grader/index.ts';
import {
  getSentences,
  readReference,
  SimulationHarness,
} from '../../grader/simulation/testing/simulation-harness.ts';
import { splitCases } from '../../test/support/nightly.ts';
import { widthOf } from '../../text/index.ts';
import { type MessageCatalog, setMessages } from '../../text/messages.ts';

const chinese = readCompleteChinese();
const harness = new SimulationHarness();
const owners = [
  ...readCatalog(courseRoot).filter(({ id, simulation }) => simulation === id),
  ...listLessonSimulations(courseRoot),
  getStoryOwner(courseRoot),
];
/** Messages from Kubernetes and etcd, which stay English. */
const upstreamPattern =
  /(\b4\d\d\b|RBAC:|RoleBinding|spec\.replicas|mvcc:|\d nodes are available|node\(s\)).*/;
/** So do kubectl commands. */
const commandPattern = /(kubectl |^(?=get |scale deploy |delete ns ))[a-z][ -~]*/;
/** The autoscaler's chart draws its bars with a letter. */
const chartPattern = /\bo+\b/g;

afterEach(() => setMessages(undefined));

function open(id: string, learnerFiles?: Record<string, string>) {
  return harness.open(owners.find((owner) => owner.id === id)!, learnerFiles);
}

/** Plays the open simulation with an occasional random choice. */
async function play(
  messages: MessageCatalog | undefined,
  length: number,
): Promise<SimulationFrame[]> {
  setMessages(messages);
  const random = seededRandom(1);
  const frames = await harness.simulator.begin(1);
  while (frames.length < length && frames.at(-1)!.over === null) {
    const { choices } = frames.at(-1)!;
    const choice = choices[random.intn(5 * choices.length + 1)];
    const input: SimulationInput = choice ? { do: 'choose', id: choice.id } : { do: 'step' };
    frames.push(...(await harness.simulator.applyInputs([input])));
  }
  return frames;
}

/** Reduces a frame to what must be the same in every language. */
function withoutText({ sentences, choices, part, failed, cluster }: SimulationFrame) {
  return {
    part,
    failed,
    sentences: sentences.length,
    choices: choices.map(({ id, why }) => [id, why === undefined]),
    pods: cluster?.nodes.map(({ pods }) => pods.map(({ name, state }) => [name, state])),
  };
}

function listRows({ picture }: SimulationFrame): string[] {
  return picture.map((row) => row.map(({ text }) => text).join(''));
}

function listTexts(frame: SimulationFrame): string[] {
  const choices = frame.choices.flatMap(({ label, why = '' }) => [label, why]);
  const panels = JSON.stringify(frame.panels ?? []).split(/(?<!\\)"/);
  const texts = [
    ...frame.sentences,
    frame.chapter ?? '',
    ...choices,
    ...listRows(frame),
    ...panels,
  ];
  // A policy's name and a list of taints only look like English phrases.
  return texts.map((text) => text.replace(/backup-and|NoSched/g, ''));
}

for (const [length, tier] of splitCases([60, 300]))
  it.each(owners.map(({ id }) => id))(
    `%s takes the same course in Chinese for ${length} frames, with no English left, and fits the screen`,
    tier,
    async (id) => {
      await open(id);
      const frames = await play(chinese, length);
      expect(frames.map(withoutText)).toEqual((await play(undefined, length)).map(withoutText));
      const texts = [...new Set(frames.flatMap(listTexts))].map((text) =>
        text.replace(upstreamPattern, '').replace(commandPattern, '').replace(chartPattern, ''),
      );
      expect(
        texts.filter((text) =>
          /([a-z]{2,} ){2}[a-z]{2}|\b(the|is|and|of)\b|\{\w+\}|::/i.test(text),
        ),
      ).toEqual([]);
      expect(getSentences(frames).filter((text) => !/\p{Script=Han}/u.test(text))).toEqual([]);
      const rows = [...new Set(frames.flatMap(listRows))];
      expect(rows.filter((row) => widthOf(row) > 76)).toEqual([]);
      expect(
        frames.flatMap(({ choices }) => choices).filter(({ label }) => widthOf(label) > 33),
      ).toEqual([]);
    },
  );

it.each(['etcd/mvcc-store', storyId])(
  "%s is just as Chinese with the learner's code",
  async (id) => {
    await open(id);
    const expected = await play(chinese, 10);
    await open(id, { 'etcd/mvcc-store': readReference('etcd/mvcc-store') });
    expect(await play(chinese, 10)).toEqual(expected);
  },
);

it("explains a failure of the learner's code in Chinese", async () => {
  await open('etcd/mvcc-store', {
    'etcd/mvcc-store': "export class MvccStore { constructor() { throw new Error('oops'); } }",
  });
  expect(getSentences(await play(chinese, 1))[0]).toBe('模拟已停止：你的代码抛出了 Error: oops。');
});
