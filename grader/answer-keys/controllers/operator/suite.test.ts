// The groups in the order of the brief. Each test is some stories, and rules.ts judges them all alike.
// @seed 945784191
import { seededRandom } from 'course/kit';
import { describe, it } from 'vitest';
import {
  type ChildResource,
  cacheNames,
  childResources,
  type Mishap,
  websites,
} from '#small-cluster';
import { advise } from '#suite';
import {
  addNote,
  atWrite,
  blog,
  blogArchive,
  catchUp,
  change,
  create,
  delay,
  edits,
  endDelays,
  hold,
  lag,
  listAgain,
  type Move,
  mountOther,
  moveMount,
  otherBlog,
  release,
  remove,
  removeChild,
  removeDirectory,
  smallEdits,
  spoilEntry,
  start,
  stayQuiet,
  stop,
  strangersLeave,
  switchToUdp,
  takeName,
  touchAll,
} from './moves.ts';
import { check, checkAnyWrite, checkEachWrite, holds } from './story.ts';

const newImage = change({ image: 'nginx:1.28' });
const newSpec = change({ html: '<h1>Sale</h1>', replicas: 3 });
const threeSites = [create(), create(blogArchive, { replicas: 1 }), create(otherBlog)];

describe('Running a Website', () => {
  const lastRule = 3;

  it("creates a Website's children and its directory entry", () => {
    check([create()], lastRule);
  });

  it('gives each of several Websites its own children and entry', () => {
    check(threeSites, lastRule);
  });

  it('handles a different image, an empty page and zero replicas', () => {
    check([create(blog, { image: 'nginx:1.26', html: '', replicas: 0 })], lastRule);
  });

  it('handles a Website created before the operator started', () => {
    check([stop, create(), start], lastRule);
  });
});

describe('Status', () => {
  it('reports Ready and the URL once the Pods are running', () => {
    check([create()]);
  });

  it("doesn't report Ready before the Pods are ready", () => {
    check([delay('pods'), create(), endDelays]);
    check([delay('deployment controller'), create(), endDelays]);
  });

  it('reports Ready for a Website with zero replicas', () => {
    check([create(blog, { replicas: 0 })]);
  });
});

describe('Changes', () => {
  it('updates the children and the status when the spec changes', () => {
    check([create(), change({ html: 'Sale' }), change({ replicas: 5 }), newImage]);
    check([create(), change({ replicas: 0 }), change({ replicas: 1 })]);
  });

  it("doesn't report Ready while old Pods are still running", () => {
    check([create(), delay('deployment controller'), newImage, endDelays]);
    check([create(blog, { replicas: 1 }), delay('pods'), newImage, endDelays]);
    check([create(), delay('pods'), change({ replicas: 3 }), change({ replicas: 4 }), endDelays]);
  });

  it("doesn't report Ready while the old page is mounted", () => {
    check([create(), change({ html: 'Sale' })]);
    check([create(), delay('pods'), change({ html: 'Sale' }), endDelays]);
  });

  it('repairs a child that a user has changed', () => {
    check([create(), ...edits, ...smallEdits]);
    // Released solutions do not repair these, so they get advice and pass.
    if (!holds([create(), switchToUdp]))
      advise(
        "If a user switches the Service's port to UDP, your operator doesn't change it back, and browsers can't load the page. Set protocol: 'TCP' explicitly, and compare it too (rule 6).",
      );
    else if (!holds([create(), mountOther, moveMount]))
      advise(
        "If a user changes what the Deployment mounts, or where, your operator doesn't restore the page. Compare volumes and volumeMounts too (rule 6).",
      );
  });

  it('recreates a child that a user has deleted', () => {
    check([create(), ...childResources.map(removeChild)]);
  });

  it('repairs the directory', () => {
    check([...threeSites, spoilEntry, removeDirectory]);
  });

  it('sends no writes when nothing has changed', () => {
    check([...threeSites, stayQuiet, newSpec, stayQuiet]);
    check([delay('pods'), create(), create(otherBlog, { replicas: 0, html: '' }), stayQuiet]);
  });
});

describe('Deletion', () => {
  it('leaves nothing behind when a Website is deleted', () => {
    check([create(), remove(), stayQuiet]);
  });

  it('keeps the other Websites when one is deleted', () => {
    check([...threeSites, remove(), remove(otherBlog)]);
  });

  it('cleans up a Website that was deleted while the operator was down', () => {
    check([create(), stop, remove(), start]);
    check([create(), stop, removeDirectory, removeChild('services'), remove(), start]);
  });

  it('handles a new Website with the name of a deleted one', () => {
    const again = create(blog, { html: 'New', replicas: 1 });
    check([create(), remove(), again, remove()]);
    check([create(), delay('garbage collector'), remove(), again, endDelays, remove()]);
  });
});

describe('Objects owned by others', () => {
  it('keeps the keys that users have added to the directory', () => {
    check([addNote, create(), addNote, newSpec, remove()]);
  });

  it("keeps other programs' finalizers", () => {
    check([stop, create(), hold, start, remove(), stayQuiet, release]);
    check([create(), hold, remove(), release]);
    check([stop, create(), hold, remove(), start, release]);
  });

  it("handles someone else's object with the same name as a Website", () => {
    for (const resource of childResources) check([takeName(resource), create(), strangersLeave]);
  });

  it("handles someone else's object replacing a child", () => {
    for (const resource of childResources) check([create(), takeName(resource), newSpec, remove()]);
  });
});

describe('Fault tolerance', () => {
  /** The mishap hits each write of a Website's life. */
  function checkLife(what: Mishap | Move, ...first: Move[]): void {
    const life = [create(), start, newSpec, start, remove(), start];
    checkAnyWrite(what, (ambush) => [...first, ambush, ...life]);
  }

  it('recovers from a crash after any write', () => {
    checkLife('crash');
  });

  it('recovers when any write fails', () => {
    checkLife('refused');
  });

  it('recovers when the response to any write is lost', () => {
    checkLife('lost');
    checkAnyWrite('lost', (ambush) => [lag(...childResources), ambush, create()]);
  });

  it('recovers from a conflict on any write', () => {
    checkLife(touchAll, addNote);
  });

  it('handles a change to the Website before any write', () => {
    checkEachWrite((write) => [atWrite(write, newSpec), create()]);
    checkEachWrite((write) => [atWrite(write, hold, websites), create(), remove(), release]);
  });

  it('handles deletion of the Website before any write', () => {
    checkEachWrite((write) => [atWrite(write, remove()), create()]);
  });

  it('handles deletion of the Website after any crash', () => {
    checkEachWrite((write) => [atWrite(write, 'crash'), create(), remove(), start]);
  });

  it('tolerates lag in any cache', () => {
    for (const name of cacheNames) {
      check([lag(name), create(), newSpec, catchUp, lag(name), newImage, remove()]);
      check([addNote, lag(name), create(), remove()]);
      check([create(), lag(name), addNote, create(otherBlog), remove(), create()]);
    }
  });

  it('tolerates a stale Website in the cache', () => {
    check([create(), lag('websites'), newSpec, hold, removeChild('deployments')]);
    check([create(), lag('websites'), remove(), removeChild('services'), spoilEntry]);
  });

  it("tolerates a cached child that someone else's object has replaced", () => {
    for (const resource of childResources)
      check([create(), lag(resource), takeName(resource), newSpec, remove()]);
  });

  it('tolerates a stale cached Deployment that matches the new spec', () => {
    check([create(), lag('deployments'), newImage, change({ image: 'nginx:1.27' })]);
    check([create(), lag('deployments'), change({ replicas: 3 }), change({ replicas: 2 })]);
  });

  it("handles someone else's object replacing a child before any write", () => {
    const checkWritesTo = (resource: ChildResource, cause: Move) =>
      checkEachWrite((write) => [create(), atWrite(write, takeName(resource), resource), cause]);
    for (const resource of childResources)
      for (const cause of [newSpec, remove()]) checkWritesTo(resource, cause);
    checkWritesTo('deployments', newImage);
    for (const edit of edits)
      check([create(), atWrite(1, takeName(edit.resource), edit.resource), edit]);
  });

  it('tolerates a cache that misses a deletion', () => {
    for (const resource of childResources)
      check([create(), lag(resource), removeChild(resource), listAgain(resource)]);
  });

  it('survives all of these failures combined', () => {
    for (let day = 1; day <= 12; day++) check(badDay(day));
  });
});

/** The same day for each learner, so that a verdict does not depend on luck. */
function badDay(day: number): Move[] {
  const random = seededRandom(day);
  const pick = <T>(all: readonly T[]): T => all[random.intn(all.length)]!;
  const kinds: (() => Move)[] = [
    () => pick([create(), create(otherBlog), remove(), newSpec, newImage]),
    () => pick([create(), remove()]),
    () => pick([...edits, ...childResources.map(removeChild), spoilEntry, addNote]),
    () =>
      pick([
        lag(pick(cacheNames)),
        lag(pick(cacheNames)),
        catchUp,
        listAgain(...cacheNames),
        stop,
        start,
      ]),
    () => atWrite(1 + random.intn(4), pick(['crash', 'lost', 'refused', touchAll] as const)),
  ];
  const moves = Array.from({ length: 12 }, () => pick(kinds)());
  return [create(), ...moves, catchUp, start, start, stayQuiet];
}
