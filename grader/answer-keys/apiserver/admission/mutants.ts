import type { Mutant } from '../../../author/mutant.ts';

const mutating = 'Mutating plugins';
const reinvocation = 'Reinvocation';
const validating = 'Validating plugins';
const failurePolicy = 'Failure policy and dry runs';

/** Common mistakes in calling admission plugins. */
export const mutants: Mutant[] = [
  {
    name: 'all-see-the-object-of-the-client',
    find: 'const now = { ...request, object };',
    replace: 'const now = request;',
    fails: [`${mutating} > passes each plugin the previous plugin's object (rules 1 and 3)`],
  },
  {
    name: 'the-first-plugin-decides',
    find: '  for (const plugin of plugins) runPlugin(plugin);',
    replace: '  for (const plugin of plugins.slice(0, 1)) runPlugin(plugin);',
    fails: [`${mutating} > passes each plugin the previous plugin's object (rules 1 and 3)`],
  },
  {
    name: 'asks-all-plugins',
    find: 'if (!plugin.change || !plugin.handles(now)) return;',
    replace: 'if (!plugin.change) return;',
    fails: [`${mutating} > skips a plugin that doesn't handle the request (rule 2)`],
  },
  {
    name: 'decides-by-the-first-object',
    find: '!plugin.handles(now)) return;',
    replace: '!plugin.handles(request)) return;',
    fails: [`${mutating} > passes the current object to handles (rule 2)`],
  },
  {
    name: 'tells-only-the-object',
    find: 'const now = { ...request, object };',
    replace: "const now = { ...request, user: { ...request.user, name: 'x' }, object };",
    fails: [`${mutating} > passes each plugin the user and the rest of the request (rule 1)`],
  },
  {
    name: 'goes-on-after-a-refusal',
    find: '    if (!(error instanceof NoAnswerError)) throw error;\n',
    replace: '    if (!(error instanceof NoAnswerError)) return undefined;\n',
    fails: [`${mutating} > stops the chain when a plugin rejects the request (rule 10)`],
  },
  {
    name: 'one-round-is-enough',
    find: "    if (plugin.reinvocationPolicy === 'IfNeeded' && !deepEqual(object, before)) runPlugin(plugin);",
    replace: '    void [plugin, before];',
    fails: [`${reinvocation} > reinvokes a plugin if another has changed the object (rule 4)`],
  },
  {
    name: 'asks-everybody-again',
    find: "plugin.reinvocationPolicy === 'IfNeeded' && !deepEqual",
    replace: '!deepEqual',
    fails: [`${reinvocation} > calls a plugin only once by default (rule 4)`],
  },
  {
    name: 'shows-plugins-their-own-work',
    find: '!deepEqual(object, before)',
    replace: '!deepEqual(object, request.object)',
    fails: [`${reinvocation} > doesn't reinvoke a plugin for its own changes (rule 4)`],
  },
  {
    name: 'compares-with-the-end-of-the-first-round',
    find: "  for (const [plugin, before] of [...lastOutput])\n    if (plugin.reinvocationPolicy === 'IfNeeded' && !deepEqual(object, before)) runPlugin(plugin);",
    replace:
      "  const first = object;\n  for (const [plugin, before] of [...lastOutput])\n    if (plugin.reinvocationPolicy === 'IfNeeded' && !deepEqual(first, before)) runPlugin(plugin);",
    fails: [`${reinvocation} > calls two plugins that disagree exactly twice (rules 4 and 5)`],
  },
  {
    name: 'goes-on-until-all-agree',
    find: '  for (const [plugin, before] of [...lastOutput])\n    if (',
    replace:
      '  for (let round = 0; round < 5; round++)\n  for (const [plugin, before] of [...lastOutput])\n    if (',
    fails: [`${reinvocation} > calls two plugins that disagree exactly twice (rules 4 and 5)`],
  },
  {
    name: 'invites-others-to-the-second-round',
    find: '  for (const [plugin, before] of [...lastOutput])\n    if (',
    replace:
      '  for (const [plugin, before] of plugins.map((each) => [each, lastOutput.get(each)] as const))\n    if (',
    fails: [
      `${reinvocation} > skips a plugin in the second round if it was skipped in the first (rule 4)`,
    ],
  },
  {
    name: 'checks-ask-all-plugins',
    find: 'if (plugin.check && plugin.handles(request))',
    replace: 'if (plugin.check)',
    fails: [`${validating} > calls only validating plugins that handle the request (rule 6)`],
  },
  {
    name: 'checks-from-the-end',
    find: '  for (const plugin of plugins)\n    if (plugin.check',
    replace: '  for (const plugin of [...plugins].reverse())\n    if (plugin.check',
    fails: [`${validating} > calls no more plugins after a rejection (rule 7)`],
  },
  {
    name: 'silence-is-always-a-refusal',
    find: "    if (failurePolicy === 'Ignore') return undefined;\n",
    replace: '',
    fails: [
      `${failurePolicy} > continues if a plugin with failurePolicy Ignore doesn't respond (rule 9)`,
    ],
  },
  {
    name: 'silence-means-nothing-by-default',
    find: "failurePolicy === 'Ignore'",
    replace: "failurePolicy !== 'Fail'",
    fails: [`${failurePolicy} > rejects the request if a required plugin doesn't respond (rule 9)`],
  },
  {
    name: 'ignores-refusals-as-well',
    find: "    if (!(error instanceof NoAnswerError)) throw error;\n    if (failurePolicy === 'Ignore') return undefined;\n    throw refuseSilence(plugin, error);",
    replace:
      "    if (failurePolicy === 'Ignore') return undefined;\n    if (!(error instanceof NoAnswerError)) throw error;\n    throw refuseSilence(plugin, error);",
    fails: [
      `${failurePolicy} > propagates rejections and other errors, even with failurePolicy Ignore (rules 7, 9 and 10)`,
    ],
  },
  {
    name: 'dry-runs-skip-plugins',
    find: 'throw refuseDryRun(plugin);',
    replace: 'return undefined;',
    fails: [`${failurePolicy} > doesn't call a plugin with side effects in a dry run (rule 8)`],
  },
  {
    name: 'only-some-is-a-side-effect',
    find: " || sideEffects === 'Unknown'",
    replace: '',
    fails: [`${failurePolicy} > doesn't call a plugin with side effects in a dry run (rule 8)`],
  },
  {
    name: 'side-effects-matter-always',
    find: 'if (dryRun && ',
    replace: 'if (',
    fails: [
      `${failurePolicy} > calls plugins without side effects in a dry run, and all plugins otherwise (rule 8)`,
    ],
  },
  {
    name: 'is-content-if-nothing-has-changed-in-the-end',
    find: '  for (const plugin of plugins) runPlugin(plugin);\n',
    replace:
      '  for (const plugin of plugins) runPlugin(plugin);\n  if (deepEqual(object, request.object)) return object;\n',
    fails: [`${reinvocation} > reinvokes a plugin if another has undone its change (rule 4)`],
  },
  {
    name: 'knows-plugins-by-their-names',
    find: '    lastOutput.set(plugin, object);',
    replace:
      '    lastOutput.set([...lastOutput.keys()].find(({ name }) => name === plugin.name) ?? plugin, object);',
    fails: [`${reinvocation} > treats plugins with the same name as different plugins (rule 4)`],
  },
  {
    name: 'checks-once-a-name',
    find: '  for (const plugin of plugins)\n    if (plugin.check',
    replace:
      '  for (const plugin of new Map(plugins.map((each) => [each.name, each])).values())\n    if (plugin.check',
    fails: [`${validating} > calls every plugin, even if some share a name (rule 6)`],
  },
  {
    name: 'checks-always-by-plugins-that-change',
    find: 'if (plugin.check && plugin.handles(request))',
    replace: 'if (plugin.check && (plugin.change || plugin.handles(request)))',
    fails: [`${validating} > calls only validating plugins that handle the request (rule 6)`],
  },
  {
    name: 'forgets-the-subresource',
    find: 'const now = { ...request, object };',
    replace:
      'const { subresource: _, ...others } = request;\n    const now = { ...others, object };',
    fails: [`${mutating} > passes each plugin the user and the rest of the request (rule 1)`],
  },
  {
    name: 'silence-brings-back-the-first-answer',
    find: '() => plugin.change!(now)) ?? object;',
    replace: '() => plugin.change!(now)) ?? lastOutput.get(plugin) ?? object;',
    fails: [
      `${failurePolicy} > leaves the object alone if a plugin doesn't respond in the second round (rule 9)`,
    ],
  },
  {
    name: 'looks-for-side-effects-first',
    find: `  for (const plugin of plugins)
    if (plugin.check && plugin.handles(request))
      askPlugin(plugin, request, () => plugin.check!(request));`,
    replace: `  const asked = plugins.filter((plugin) => plugin.check && plugin.handles(request));
  for (const plugin of asked) askPlugin(plugin, request, () => undefined);
  for (const plugin of asked) askPlugin(plugin, request, () => plugin.check!(request));`,
    fails: [`${failurePolicy} > still calls the plugins in order in a dry run (rules 7 and 8)`],
  },
  {
    name: 'puts-answers-into-the-object',
    find: '() => plugin.change!(now)) ?? object;',
    replace: '() => ({ ...object, ...plugin.change!(now) })) ?? object;',
    fails: [`${mutating} > lets a plugin remove something from the object (rule 3)`],
  },
  {
    name: 'a-dry-run-has-one-round',
    find: '  for (const [plugin, before] of [...lastOutput])\n',
    replace:
      '  if (request.dryRun) return object;\n  for (const [plugin, before] of [...lastOutput])\n',
    fails: [
      `${reinvocation} > reinvokes a plugin if only the spec has changed, even in a dry run (rule 4)`,
    ],
  },
  {
    name: 'compares-only-metadata',
    find: '!deepEqual(object, before)',
    replace: '!deepEqual(object.metadata, before.metadata)',
    fails: [
      `${reinvocation} > reinvokes a plugin if only the spec has changed, even in a dry run (rule 4)`,
    ],
  },
  {
    name: 'does-not-check-updates-that-change-nothing',
    find: '  for (const plugin of plugins)\n    if (plugin.check',
    replace:
      '  const { object, oldObject } = request;\n  if (object && deepEqual(object, oldObject)) return;\n  for (const plugin of plugins)\n    if (plugin.check',
    fails: [`${validating} > validates an update that changes nothing (rule 6)`],
  },
  {
    name: 'compares-texts',
    find: '!deepEqual(object, before)',
    replace: 'JSON.stringify(object) !== JSON.stringify(before)',
    fails: [`${reinvocation} > doesn't count reordered labels as a change (rule 4)`],
  },
  {
    name: 'does-not-check-connections',
    find: 'if (plugin.check && plugin.handles(request))',
    replace: "if (plugin.check && request.operation !== 'CONNECT' && plugin.handles(request))",
    fails: [`${validating} > validates a request that has no object (rule 6)`],
  },
];
