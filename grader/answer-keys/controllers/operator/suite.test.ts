// The groups in the order of the brief. Each test is some stories, and rules.ts judges them all alike.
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

describe('A Website runs', () => {
  const lastRule = 3;

  it('a Website gets its children and its entry in the directory', () => {
    check([create()], lastRule);
  });

  it('each of several Websites gets its own', () => {
    check(threeSites, lastRule);
  });

  it('a Website can have another image, an empty page or no replicas', () => {
    check([create(blog, { image: 'nginx:1.26', html: '', replicas: 0 })], lastRule);
  });

  it('a Website can be older than the operator', () => {
    check([stop, create(), start], lastRule);
  });
});

describe('Status', () => {
  it('a Website whose Pods run is ready, and has its URL', () => {
    check([create()]);
  });

  it('a Website is not ready before its Pods are', () => {
    check([delay('pods'), create(), endDelays]);
    check([delay('deployment controller'), create(), endDelays]);
  });

  it('a Website without replicas is ready', () => {
    check([create(blog, { replicas: 0 })]);
  });
});

describe('Changes', () => {
  it('the children and the status follow the spec', () => {
    check([create(), change({ html: 'Sale' }), change({ replicas: 5 }), newImage]);
    check([create(), change({ replicas: 0 }), change({ replicas: 1 })]);
  });

  it('a Website is not ready while old Pods still run', () => {
    check([create(), delay('deployment controller'), newImage, endDelays]);
    check([create(blog, { replicas: 1 }), delay('pods'), newImage, endDelays]);
    check([create(), delay('pods'), change({ replicas: 3 }), change({ replicas: 4 }), endDelays]);
  });

  it('a Website is not ready while the old page is mounted', () => {
    check([create(), change({ html: 'Sale' })]);
    check([create(), delay('pods'), change({ html: 'Sale' }), endDelays]);
  });

  it('a child that a user has changed is repaired', () => {
    check([create(), ...edits, ...smallEdits]);
    // Released solutions do not repair these, so they get advice and pass.
    if (!holds([create(), switchToUdp]))
      advise(
        "If a user sets the protocol of the Service's port to UDP, your operator leaves it, and no browser gets the page. Write protocol: 'TCP' yourself, and compare it too (rule 6).",
      );
    else if (!holds([create(), mountOther, moveMount]))
      advise(
        'If a user changes what the Deployment mounts, or where, your operator does not bring the page back. Compare volumes and volumeMounts too (rule 6).',
      );
  });

  it('a child that a user has deleted comes back', () => {
    check([create(), ...childResources.map(removeChild)]);
  });

  it('the directory is repaired', () => {
    check([...threeSites, spoilEntry, removeDirectory]);
  });

  it('a quiet cluster gets no writes', () => {
    check([...threeSites, stayQuiet, newSpec, stayQuiet]);
    check([delay('pods'), create(), create(otherBlog, { replicas: 0, html: '' }), stayQuiet]);
  });
});

describe('Deletion', () => {
  it('nothing is left of a deleted Website', () => {
    check([create(), remove(), stayQuiet]);
  });

  it('the other Websites stay', () => {
    check([...threeSites, remove(), remove(otherBlog)]);
  });

  it('a Website can be deleted while the operator is down', () => {
    check([create(), stop, remove(), start]);
    check([create(), stop, removeDirectory, removeChild('services'), remove(), start]);
  });

  it('a new Website can have the name of a deleted one', () => {
    const again = create(blog, { html: 'New', replicas: 1 });
    check([create(), remove(), again, remove()]);
    check([create(), delay('garbage collector'), remove(), again, endDelays, remove()]);
  });
});

describe('Strangers', () => {
  it('the keys that people have written into the directory stay', () => {
    check([addNote, create(), addNote, newSpec, remove()]);
  });

  it('the finalizers of others stay', () => {
    check([stop, create(), hold, start, remove(), stayQuiet, release]);
    check([create(), hold, remove(), release]);
    check([stop, create(), hold, remove(), start, release]);
  });

  it("a stranger's object can have the name of a Website", () => {
    for (const resource of childResources) check([takeName(resource), create(), strangersLeave]);
  });

  it("a stranger's object can take the place of a child", () => {
    for (const resource of childResources) check([create(), takeName(resource), newSpec, remove()]);
  });
});

describe('A bad day', () => {
  /** The mishap hits each write of a Website's life. */
  function checkLife(what: Mishap | Move, ...first: Move[]): void {
    const life = [create(), start, newSpec, start, remove(), start];
    checkAnyWrite(what, (ambush) => [...first, ambush, ...life]);
  }

  it('the operator can crash after any write', () => {
    checkLife('crash');
  });

  it('any write can fail', () => {
    checkLife('refused');
  });

  it('the answer to any write can be lost', () => {
    checkLife('lost');
    checkAnyWrite('lost', (ambush) => [lag(...childResources), ambush, create()]);
  });

  it('any write can meet a conflict', () => {
    checkLife(touchAll, addNote);
  });

  it('a user can change the Website before any write', () => {
    checkEachWrite((write) => [atWrite(write, newSpec), create()]);
    checkEachWrite((write) => [atWrite(write, hold, websites), create(), remove(), release]);
  });

  it('a user can delete the Website before any write', () => {
    checkEachWrite((write) => [atWrite(write, remove()), create()]);
  });

  it('a user can delete the Website after any crash', () => {
    checkEachWrite((write) => [atWrite(write, 'crash'), create(), remove(), start]);
  });

  it('each cache can lag', () => {
    for (const name of cacheNames) {
      check([lag(name), create(), newSpec, catchUp, lag(name), newImage, remove()]);
      check([addNote, lag(name), create(), remove()]);
      check([create(), lag(name), addNote, create(otherBlog), remove(), create()]);
    }
  });

  it('a cache can show an old Website', () => {
    check([create(), lag('websites'), newSpec, hold, removeChild('deployments')]);
    check([create(), lag('websites'), remove(), removeChild('services'), spoilEntry]);
  });

  it("a cache can show a child where a stranger's object is now", () => {
    for (const resource of childResources)
      check([create(), lag(resource), takeName(resource), newSpec, remove()]);
  });

  it('a cache can show an old Deployment that fits the new spec', () => {
    check([create(), lag('deployments'), newImage, change({ image: 'nginx:1.27' })]);
    check([create(), lag('deployments'), change({ replicas: 3 }), change({ replicas: 2 })]);
  });

  it("a stranger's object can take the place of a child before any write", () => {
    const checkWritesTo = (resource: ChildResource, cause: Move) =>
      checkEachWrite((write) => [create(), atWrite(write, takeName(resource), resource), cause]);
    for (const resource of childResources)
      for (const cause of [newSpec, remove()]) checkWritesTo(resource, cause);
    checkWritesTo('deployments', newImage);
    for (const edit of edits)
      check([create(), atWrite(1, takeName(edit.resource), edit.resource), edit]);
  });

  it('a cache can miss a deletion', () => {
    for (const resource of childResources)
      check([create(), lag(resource), removeChild(resource), listAgain(resource)]);
  });

  it('all of this can happen together', () => {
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
