import type { Mishap } from '#small-cluster';
import { attachCalls, attachTrace } from '#suite';
import { atWrite, atWrites, catchUp, type Move, start } from './moves.ts';
import { judgeState, judgeWrite, tellBreach } from './rules.ts';
import { World } from './world.ts';

/** Moves in their order. The rules are checked after each one that leaves the operator a fair chance. */
export type Story = readonly Move[];

const allRules = Number.POSITIVE_INFINITY;
/** Of one story. A wasteful operator must not make a test endless. */
const mostWrites = 30;

/** A failed assertion without values to compare: its sentence says all. */
class BrokenRule extends Error {
  override readonly name = 'AssertionError';
}

/** Plays a story. If a rule up to `lastRule` breaks, the test fails with the shortest story that breaks it. */
export function check(story: Story, lastRule = allRules): World {
  const world = play(story, lastRule);
  if (!world.breach) return world;
  const shortest = shorten(story, world, lastRule);
  attach(shortest);
  throw new BrokenRule(tellBreach(shortest));
}

/** Checks the story for write 1, 2 and so on, until the operator makes no such write. */
export function checkEachWrite(storyFor: (write: number) => Story): void {
  for (let write = 1; write <= mostWrites; write++) if (!check(storyFor(write)).wasAmbushed) return;
}

/**
 * Checks that the story can bear this trouble at any write. One play with the trouble at each write shows that. Only if a rule
 * breaks there, each write gets a play of its own, which decides and is short enough to tell.
 */
export function checkAnyWrite(what: Mishap | Move, storyWith: (ambush: Move) => Story): void {
  const restarts = Array<Move>(mostWrites).fill(start);
  const hardest = storyWith(atWrites(mostWrites, what));
  if (holds(hardest.flatMap((move) => (move === start ? restarts : move)))) return;
  checkEachWrite((write) => storyWith(atWrite(write, what)));
}

/** Plays a story, and tells if all rules held. The test does not fail if one breaks. */
export function holds(story: Story): boolean {
  return !play(story, allRules).breach;
}

function play(story: Story, lastRule: number): World {
  const world = new World((...write) => {
    const breach = judgeWrite(...write);
    return breach && breach.rule <= lastRule ? breach : undefined;
  });
  attach(world);
  world.start();
  for (const move of [...story, catchUp, start]) {
    const { length } = world.story;
    world.clock.advance(2000);
    move(world);
    if (world.story.length === length) continue;
    world.settle();
    if (world.isFair && world.breach?.rule === 5) lookBehindClaim(world);
    if (world.isFair) world.breach ??= judgeState(world, lastRule);
    if (world.breach) break;
    if (world.isFair) world.needsRepair = false;
  }
  return world;
}

/** `Ready` is only too early if the children follow later. If they never do, that is the fault to tell. */
function lookBehindClaim(world: World): void {
  const { breach: claim, story } = world;
  const { length } = story;
  world.breach = undefined;
  world.settle();
  const lasting = world.breach ? undefined : judgeState(world, 2);
  if (!lasting) story.length = length;
  world.breach = lasting ?? claim;
}

/** Leaves out moves for as long as the same rule breaks. */
function shorten(story: Story, failed: World, lastRule: number): World {
  for (let place = story.length - 1; place >= 0; place--) {
    const shorter = story.filter((_, i) => i !== place);
    const world = play(shorter, lastRule);
    if (world.breach?.rule === failed.breach?.rule) return shorten(shorter, world, lastRule);
  }
  return failed;
}

function attach({ story }: World): void {
  attachCalls(() => cut(story));
  attachTrace(() => story.map((sentence) => sentence.trim()));
}

/** An operator that never rests repeats itself. Of what follows from one move, the beginning and the end are told. */
function cut(story: readonly string[]): string[] {
  return story
    .join('\n')
    .split(/\n(?! )/)
    .flatMap((move) => {
      const lines = move.split('\n');
      if (lines.length <= 16) return lines;
      return [...lines.slice(0, 11), `  (${lines.length - 15} more lines)`, ...lines.slice(-4)];
    })
    .filter(Boolean);
}
