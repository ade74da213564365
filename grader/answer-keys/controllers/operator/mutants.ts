import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in writing an operator. */
export const mutants: Mutant[] = [
  {
    name: 'generates-names-that-it-cannot-find-again',
    find: 'return { namespace, name, labels',
    replace: 'return { namespace, generateName: name, labels',
    fails: ["Running a Website > creates a Website's children and its directory entry"],
  },
  {
    name: 'replaces-the-whole-directory',
    find: '{ ...others, [key]: url }',
    replace: '{ [key]: url }',
    fails: ['Objects owned by others > keeps the keys that users have added to the directory'],
  },
  {
    name: 'gives-the-service-no-selector',
    find: 'selector: labelsFor(site), ports',
    replace: 'selector: {}, ports',
    fails: ["Running a Website > creates a Website's children and its directory entry"],
  },
  {
    name: 'takes-0-replicas-for-none-given',
    find: '{ spec: { replicas, selector',
    replace: '{ spec: { replicas: replicas || 1, selector',
    fails: ['Running a Website > handles a different image, an empty page and zero replicas'],
  },
  {
    name: 'hears-only-of-websites',
    find: 'of Object.values(informers))',
    replace: 'of [informers.websites])',
    fails: ['Changes > recreates a child that a user has deleted'],
  },
  {
    name: 'writes-the-status-with-update',
    find: 'client.updateStatus(',
    replace: 'client.update(',
    fails: ['Status > reports Ready and the URL once the Pods are running'],
  },
  {
    name: 'misses-that-0-is-absent',
    find: '(count = 0) =>',
    replace: '(count) =>',
    fails: ['Status > reports Ready for a Website with zero replicas'],
  },
  {
    name: 'observes-only-the-first-generation',
    find: '= site.metadata.generation;',
    replace: '= before?.observedGeneration ?? site.metadata.generation;',
    fails: ['Changes > updates the children and the status when the spec changes'],
  },
  {
    name: 'always-stamps-the-condition',
    find: 'before?.status === status ? before.lastTransitionTime : formatTime(clock.now())',
    replace: 'formatTime(clock.now())',
    fails: ['Changes > sends no writes when nothing has changed'],
  },
  {
    name: 'believes-an-old-status-of-the-deployment',
    find: '  if (status.observedGeneration !== metadata.generation) return false;\n',
    replace: '',
    fails: ["Changes > doesn't report Ready while old Pods are still running"],
  },
  {
    name: 'counts-old-pods-as-ready',
    find: '[status.replicas, status.updatedReplicas, status.availableReplicas]',
    replace: '[status.updatedReplicas, status.availableReplicas]',
    fails: ["Changes > doesn't report Ready while old Pods are still running"],
  },
  {
    name: 'never-repairs-a-child',
    find: 'if (contains(found, wanted)) return found;',
    replace: 'if (found) return found;',
    fails: ['Changes > repairs a child that a user has changed'],
  },
  {
    name: 'overlooks-the-port-of-the-service',
    find: "    return field === 'selector'",
    replace: "    if (field === 'port') return true;\n    return field === 'selector'",
    fails: ['Changes > repairs a child that a user has changed'],
  },
  {
    name: 'overlooks-which-configmap-is-mounted',
    find: "    return field === 'selector'",
    replace: "    if (field === 'volumes') return true;\n    return field === 'selector'",
    fails: [],
    equivalent: 'A released solution has this fault, so it gets advice and passes.',
  },
  {
    name: 'overlooks-a-selector-that-is-gone',
    find: '? deepEqual(has, value) :',
    replace: '? !has || deepEqual(has, value) :',
    fails: ['Changes > repairs a child that a user has changed'],
  },
  {
    name: 'serves-the-page-over-udp',
    find: "protocol: 'TCP'",
    replace: "protocol: 'UDP'",
    fails: ["Running a Website > creates a Website's children and its directory entry"],
  },
  {
    name: 'overlooks-the-protocol-of-the-port',
    find: "protocol: 'TCP', ",
    replace: '',
    fails: [],
    equivalent: 'Released solutions have this fault, so it gets advice and passes.',
  },
  {
    name: 'swallows-the-error-of-one-write',
    find: "    if (directory) client.update('configmaps', { ...directory, data });",
    replace:
      "    if (directory)\n      try {\n        client.update('configmaps', { ...directory, data });\n      } catch {}",
    fails: ['Fault tolerance > recovers when any write fails'],
  },
  {
    name: 'compares-without-the-defaults',
    find: 'if (contains(found, wanted)) return found;',
    replace: 'if (deepEqual(found, { ...found, ...wanted })) return found;',
    fails: ['Changes > sends no writes when nothing has changed'],
  },
  {
    name: 'always-writes-the-status',
    find: 'if (!deepEqual(next, site.status)) client',
    replace: 'client',
    fails: ['Changes > sends no writes when nothing has changed'],
  },
  {
    name: 'does-not-watch-the-directory',
    find: 'for (const site of informers.websites.list()) queue.add(keyOf(site));',
    replace: '',
    fails: ['Changes > repairs the directory'],
  },
  {
    name: 'names-the-wrong-group-in-the-owner',
    find: "apiVersion: 'course.example/v1'",
    replace: "apiVersion: 'v1'",
    fails: ['Deletion > leaves nothing behind when a Website is deleted'],
  },
  {
    name: 'has-no-finalizer',
    find: 'this.#run(this.#hold(site))',
    replace: 'this.#run(site)',
    fails: ['Deletion > leaves nothing behind when a Website is deleted'],
  },
  {
    name: 'never-removes-its-finalizer',
    find: 'if (!deepEqual(others, site.metadata.finalizers)) this.#setFinalizers(site, others);',
    replace: '',
    fails: ['Deletion > leaves nothing behind when a Website is deleted'],
  },
  {
    name: 'makes-the-website-own-the-directory',
    find: '{ metadata: websiteDirectory, data }',
    replace:
      '{ metadata: { ...websiteDirectory, ownerReferences: childMetadata({ metadata } as Stored<Website>)?.ownerReferences }, data }',
    fails: ["Running a Website > creates a Website's children and its directory entry"],
  },
  {
    name: 'removes-all-finalizers',
    find: 'this.#setFinalizers(site, others);',
    replace: 'this.#setFinalizers(site, []);',
    fails: ["Objects owned by others > keeps other programs' finalizers"],
  },
  {
    name: 'replaces-the-finalizers',
    find: '[...finalizers, finalizer]',
    replace: '[finalizer]',
    fails: ["Objects owned by others > keeps other programs' finalizers"],
  },
  {
    name: 'takes-any-object-with-the-name',
    find: '    if (controllerOf(found)?.uid !== uid) return undefined;\n',
    replace: '',
    fails: [
      "Objects owned by others > handles someone else's object with the same name as a Website",
    ],
  },
  {
    name: 'waits-for-a-name-in-silence',
    find: "if (!service) this.#report(site, url, 'NameTaken');",
    replace: 'if (!service) return;',
    fails: [
      "Objects owned by others > handles someone else's object with the same name as a Website",
    ],
  },
  {
    name: 'lets-go-before-it-cleans-up',
    find: '    this.#setEntry(site, undefined);\n    if (!deepEqual(others, site.metadata.finalizers)) this.#setFinalizers(site, others);',
    replace:
      '    if (!deepEqual(others, site.metadata.finalizers)) this.#setFinalizers(site, others);\n    this.#setEntry(site, undefined);',
    fails: ['Fault tolerance > recovers from a crash after any write'],
  },
  {
    name: 'writes-the-entry-before-the-finalizer',
    find: '    return this.#setFinalizers(site, [...finalizers, finalizer]);',
    replace:
      "    this.#setEntry(site, 'http://' + site.metadata.name + '.' + site.metadata.namespace);\n    return this.#setFinalizers(site, [...finalizers, finalizer]);",
    fails: ['Fault tolerance > handles deletion of the Website after any crash'],
  },
  {
    name: 'reads-the-directory-from-the-cache',
    find: "const [directory] = client.list('configmaps', websiteDirectory.namespace, selection).items;",
    replace: "const directory = this.#deps.informers.configmaps.get('kube-public', 'websites');",
    fails: ['Fault tolerance > tolerates lag in any cache'],
  },
  {
    name: 'overwrites-the-directory-blindly',
    find: '{ ...directory, data }',
    replace: '{ metadata: websiteDirectory, data }',
    fails: ['Fault tolerance > recovers from a conflict on any write'],
  },
  {
    name: 'overwrites-the-website-blindly',
    find: '{ ...site.metadata, finalizers }',
    replace: '{ ...site.metadata, finalizers, resourceVersion: undefined }',
    fails: ['Fault tolerance > handles a change to the Website before any write'],
  },
  {
    name: 'repairs-a-child-by-its-name-alone',
    find: 'client.update(resource, { ...found, ...wanted })',
    replace: 'client.update(resource, { ...wanted, metadata: childMetadata(site) })',
    fails: ["Fault tolerance > tolerates a cached child that someone else's object has replaced"],
  },
  {
    name: 'reports-before-it-writes-the-page',
    find: '    const page = this.#ensure(',
    replace:
      "    const ready = site.status?.conditions?.[0];\n    if (ready?.status === 'True' && ready.observedGeneration !== site.metadata.generation && this.#isServing(site))\n      return this.#report(site, site.status?.url, 'Available');\n    const page = this.#ensure(",
    fails: ["Changes > doesn't report Ready while the old page is mounted"],
  },
  {
    name: 'takes-ready-from-the-cache',
    find: "this.#isServing(site) ? 'Available'",
    replace: "isRolledOut(deployment) ? 'Available'",
    fails: ['Fault tolerance > tolerates a stale cached Deployment that matches the new spec'],
  },
  {
    name: 'patches-a-child-without-its-version',
    find: 'return client.update(resource, { ...found, ...wanted });',
    replace:
      "if (resource !== 'configmaps') return client.update(resource, { ...found, ...wanted });\n    if (client.get(resource, namespace, name).metadata.uid !== found.metadata.uid) return undefined;\n    return client.patch(resource, namespace, name, { type: 'merge', patch: wanted });",
    fails: ["Fault tolerance > handles someone else's object replacing a child before any write"],
  },
  {
    name: 'deletes-a-child-without-its-uid',
    find: '    this.#setEntry(site, undefined);\n',
    replace:
      "    for (const child of this.#deps.client.list('services', site.metadata.namespace).items)\n      if (controllerOf(child)?.uid === site.metadata.uid)\n        this.#deps.client.delete('services', child.metadata.namespace ?? '', child.metadata.name);\n    this.#setEntry(site, undefined);\n",
    fails: ["Fault tolerance > handles someone else's object replacing a child before any write"],
  },
  {
    name: 'swallows-errors',
    find: '    if (site.metadata.deletionTimestamp) this.#release(site);\n    else this.#run(this.#hold(site));',
    replace:
      '    try {\n      if (site.metadata.deletionTimestamp) this.#release(site);\n      else this.#run(this.#hold(site));\n    } catch {}',
    fails: ['Fault tolerance > recovers when any write fails'],
  },
  {
    name: 'knows-no-tombstones',
    find: "handle('lastKnown' in gone ? gone.lastKnown : gone)",
    replace: 'handle(gone as KubernetesObject)',
    fails: ['Fault tolerance > tolerates a cache that misses a deletion'],
  },
];
