import { type Random, seededRandom } from 'course/kit';
import type { Tree } from '../changes.ts';
import { chance, listOf, object, oneOf, pick, someOf } from './arbitrary.ts';
import { type Kind, longGracePeriodSeconds, stringMap } from './kind.ts';
import { chooseKind } from './kinds.ts';
import { clientSideManager, serverSideManager } from './kubectl.ts';
import { isMap, mergeTrees } from './patches.ts';
import type { Sequence, Write } from './sequence.ts';

const managers = ['alpha', 'beta', 'gamma'];
const manifestVerbs = ['create', 'client-apply', 'replace', 'replace'] as const;
const otherUid = 'ffffffff-ffff-4fff-8fff-ffffffffffff';

const owner = (name: string) =>
  object(
    { apiVersion: 'v1', kind: 'ConfigMap', name, uid: `uid-${name}` },
    { controller: oneOf(true, false), blockOwnerDeletion: true },
    0.3,
  );

const metadata = someOf(
  {
    labels: stringMap,
    annotations: stringMap,
    finalizers: listOf('example.com/a', 'example.com/b'),
    ownerReferences: listOf(owner('a'), owner('b')),
  },
  0.35,
);

const preconditions = oneOf(
  { uid: '$uid' },
  { uid: otherUid },
  { resourceVersion: '$resourceVersion' },
  { resourceVersion: '1' },
  { uid: '$uid', resourceVersion: '$resourceVersion' },
);

const deleteOptions = object(
  {},
  { propagationPolicy: oneOf('Foreground', 'Background', 'Orphan') },
  0.7,
);

/** Returns the five to eight writes that a seed stands for. */
export function generateSequence(seed: number): Sequence {
  const random = seededRandom(seed);
  const kind = chooseKind(random);
  const generator = new WriteGenerator(random, kind);
  const length = 5 + random.intn(4);
  const writes = [generator.first()];
  while (writes.length < length) writes.push(...generator.next(writes));
  return { kind: kind.name, writes: writes.slice(0, 8) };
}

class WriteGenerator {
  readonly #random: Random;
  readonly #kind: Kind;

  constructor(random: Random, kind: Kind) {
    this.#random = random;
    this.#kind = kind;
  }

  first(): Write {
    const verbs = ['apply', 'apply', 'apply', 'create', 'create', 'client-apply'] as const;
    return this.#createManifestWrite(pick(this.#random, verbs));
  }

  /** Returns one more write, or several that belong together. */
  next(earlier: readonly Write[]): Write[] {
    const last = earlier.at(-1)!;
    const applies = earlier.filter(({ verb }) => verb === 'apply');
    const clientApply = earlier.findLast(({ verb }) => verb === 'client-apply');
    if (last.verb === 'delete' && this.#chance(0.6)) return [this.#followDeletion()];
    if (clientApply && this.#chance(0.2)) return this.#migrate(clientApply);
    if (clientApply && this.#chance(0.25)) return [this.#createManifestWrite('client-apply')];
    if (applies.length > 0 && this.#chance(0.2)) return [this.#repeat(pick(this.#random, applies))];
    if (this.#chance(0.09)) return [this.#delete()];
    if (this.#chance(0.02)) return [this.#clearOwners()];
    if (this.#chance(0.1)) return [this.#createManifestWrite(pick(this.#random, manifestVerbs))];
    if (this.#chance(0.55)) return [this.#change('apply')];
    const verbs = ['update', 'update', 'merge-patch', 'json-patch'] as const;
    const isStrategic = this.#chance(this.#kind.definition ? 0.02 : 0.25);
    return [this.#change(isStrategic ? 'strategic-patch' : pick(this.#random, verbs))];
  }

  #chance(probability: number): boolean {
    return chance(this.#random, probability);
  }

  /** A write of a whole, valid object. */
  #createManifestWrite(verb: Write['verb']): Write {
    const body = mergeTrees(this.#kind.required, this.#createBody());
    if (verb === 'client-apply') return { verb, manager: clientSideManager, body };
    return {
      verb,
      ...this.#chooseOptions(verb),
      body: this.#addPreconditions(body, verb === 'replace' ? 0.6 : 0.04),
    };
  }

  /** A write to an object that probably exists. */
  #change(verb: Write['verb']): Write {
    const { subresources, required } = this.#kind;
    const isSubresource = subresources.length > 0 && this.#chance(0.4);
    const subresource = isSubresource
      ? pick(this.#random, ['status' as const, ...subresources])
      : undefined;
    const isComplete = verb === 'apply' && !subresource && this.#chance(0.7);
    const fields = mergeTrees(isComplete ? required : {}, this.#createBody(subresource));
    const body = this.#addPreconditions(fields, 0.1);
    return {
      verb,
      ...this.#chooseOptions(verb),
      ...(subresource && { subresource }),
      body: verb === 'json-patch' ? this.#toJsonPatch(body) : body,
    };
  }

  /** The same apply again, or the same fields from another manager, or fewer of them. */
  #repeat(write: Write): Write {
    if (this.#chance(0.55)) return write;
    if (this.#chance(0.5)) return { ...write, manager: pick(this.#random, managers) };
    const { required } = this.#kind;
    const body = this.#dropFields(write.body as Tree);
    return { ...write, body: write.subresource ? body : mergeTrees(required, body) };
  }

  #dropFields(tree: Tree): Tree {
    const kept = Object.entries(tree).filter(() => this.#chance(0.7));
    return Object.fromEntries(
      kept.map(([name, value]) => [name, isMap(value) ? this.#dropFields(value) : value]),
    );
  }

  /** What `kubectl apply --server-side` sends for an object that `kubectl apply` created. */
  #migrate(clientApply: Write): Write[] {
    const { body } = this.#chance(0.5) ? clientApply : this.#createManifestWrite('client-apply');
    const apply: Write = { verb: 'apply', manager: serverSideManager, body };
    return [apply, { verb: 'migrate', manager: serverSideManager, body: {} }, apply];
  }

  /** Only `[{}]` is meant to clear them. */
  #clearOwners(): Write {
    const verb = pick(this.#random, ['update', 'merge-patch', 'apply'] as const);
    const managedFields = pick(this.#random, [[{}], [{}], [], null]);
    return { verb, ...this.#chooseOptions(verb), body: { metadata: { managedFields } } };
  }

  #delete(): Write {
    const body = deleteOptions(this.#random);
    if (this.#chance(0.25)) body.preconditions = preconditions(this.#random);
    if (this.#chance(0.2))
      body.gracePeriodSeconds = pick(this.#random, [0, longGracePeriodSeconds]);
    const options = this.#chooseOptions('delete');
    return { verb: 'delete', ...options, ...(this.#chance(0.15) && { dryRun: true }), body };
  }

  /** A controller removes the finalizers, or applies an object that may be gone. */
  #followDeletion(): Write {
    if (this.#chance(0.4)) {
      const verb = pick(this.#random, ['update', 'merge-patch', 'apply'] as const);
      return { verb, ...this.#chooseOptions(verb), body: { metadata: { finalizers: [] } } };
    }
    const write = this.#createManifestWrite('apply');
    return { ...write, body: this.#addPreconditions(write.body as Tree, 0.6) };
  }

  #chooseOptions(verb: Write['verb']): Omit<Write, 'verb' | 'body'> {
    const { apiVersions, definition } = this.#kind;
    const allowsProtobuf = !definition && ['create', 'update', 'replace', 'delete'].includes(verb);
    return {
      manager: pick(this.#random, managers),
      ...(apiVersions.length > 1 && this.#chance(0.5) && { apiVersion: apiVersions[1] }),
      ...(verb === 'apply' && this.#chance(0.4) && { force: true }),
      ...(allowsProtobuf && this.#chance(0.4) && { protobuf: true }),
      ...(this.#chance(0.06) && { dryRun: true }),
      ...(this.#chance(0.05) && {
        fieldValidation: pick(this.#random, ['Strict', 'Ignore'] as const),
      }),
    };
  }

  /** Sometimes includes what the endpoint should ignore, such as a spec in a write to the status. */
  #createBody(subresource?: Write['subresource']): Tree {
    const { fields, status, subresources } = this.#kind;
    if (subresource === 'scale') return { spec: { replicas: this.#random.intn(4) } };
    const isStatus = subresource === 'status';
    const strayStatusChance = subresources.includes('status') ? 0.12 : 0.4;
    return {
      ...(this.#chance(isStatus ? 0.25 : 0.5) && { metadata: metadata(this.#random) }),
      ...(this.#chance(isStatus ? 0.15 : 0.85) && fields(this.#random)),
      ...(status &&
        (isStatus || this.#chance(strayStatusChance)) && { status: status(this.#random) }),
    };
  }

  #addPreconditions(body: Tree, probability: number): Tree {
    if (!this.#chance(probability)) return body;
    return mergeTrees(body, { metadata: preconditions(this.#random) });
  }

  /** Turns the fields into operations. Some name a path that the object doesn't have. */
  #toJsonPatch(tree: Tree, parent = ''): Tree[] {
    return Object.entries(tree).flatMap(([name, value]) => {
      const path = `${parent}/${name}`;
      const hasChildren = ['/metadata', '/spec', '/spec/template'].includes(path);
      if (isMap(value) && (hasChildren || this.#chance(0.4))) return this.#toJsonPatch(value, path);
      if (value === '$uid' || value === '$resourceVersion') return [{ op: 'test', path, value }];
      if (this.#chance(0.1)) return [{ op: 'remove', path }];
      if (Array.isArray(value) && value.length > 0 && this.#chance(0.3))
        return [{ op: 'add', path: `${path}/-`, value: value[0] }];
      return [{ op: this.#chance(0.1) ? 'replace' : 'add', path, value }];
    });
  }
}
