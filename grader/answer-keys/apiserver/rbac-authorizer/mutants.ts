// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are fragments of the reference solution

import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes with roles and bindings. */
export const mutants: Mutant[] = [
  {
    name: 'resource-covers-its-subresources',
    find: 'fitting.some(',
    replace: '[...fitting, resource].some(',
    fails: ['Resources > requires a subresource to be listed explicitly'],
  },
  {
    name: 'ignores-the-subresource',
    find: '[`${resource}/${subresource}`, ',
    replace: '[resource, ',
    fails: ['Resources > requires a subresource to be listed explicitly'],
  },
  {
    name: 'knows-no-star-before-a-subresource',
    find: ', `*/${subresource}`]',
    replace: ']',
    fails: [
      'Resources > matches the scale subresource of any resource with */scale, and nothing else',
    ],
  },
  {
    name: 'the-end-of-a-name-is-a-subresource',
    find: 'fitting.some((each) => listed(resources, each))',
    replace:
      "(listed(resources, fitting[0]!) || resources?.some((each) => each.startsWith('*/') && subresource.endsWith(each.slice(2)))) === true",
    fails: [
      'Resources > matches the scale subresource of any resource with */scale, and nothing else',
    ],
  },
  {
    name: 'star-stands-for-any-text',
    find: "entries.includes('*') || entries.includes(wanted)",
    replace: "entries.some((entry) => new RegExp(`^${entry.replaceAll('*', '.*')}$`).test(wanted))",
    fails: [
      "Resources > matches any verb with *, even one that doesn't exist yet",
      'Resources > supports no other patterns',
    ],
  },
  {
    name: 'star-misses-subresources',
    find: 'fitting.some((each) => listed(resources, each))',
    replace: "(subresource ? fitting : [resource, '*']).some((each) => resources?.includes(each))",
    fails: ['Resources > matches resources and subresources with *'],
  },
  {
    name: 'star-counts-only-as-the-first-entry',
    find: "entries.includes('*')",
    replace: "entries[0] === '*'",
    fails: ["Resources > matches any verb with *, even one that doesn't exist yet"],
  },
  {
    name: 'the-beginning-of-a-verb-is-enough',
    find: 'listed(verbs, verb) &&',
    replace: "verbs.some((each) => each === '*' || verb.startsWith(each)) &&",
    fails: ["Resources > doesn't confuse similar entries"],
  },
  {
    name: 'core-group-means-any-group',
    find: 'listed(apiGroups, apiGroup) &&',
    replace: "(listed(apiGroups, apiGroup) || listed(apiGroups, '')) &&",
    fails: ['Resources > treats the core group like any other group'],
  },
  {
    name: 'absent-groups-mean-any-group',
    find: 'listed(apiGroups, apiGroup) &&',
    replace: '(!apiGroups?.length || listed(apiGroups, apiGroup)) &&',
    fails: ['Resources > matches nothing for a missing or empty array'],
  },
  {
    name: 'forgets-the-group',
    find: 'listed(apiGroups, apiGroup) &&',
    replace: 'apiGroups?.length &&',
    fails: ['Resources > requires the verb, group and resource to all match'],
  },
  {
    name: 'ignores-capitals',
    find: 'entries.includes(wanted)',
    replace: 'entries.some((entry) => entry.toLowerCase() === wanted)',
    fails: ['Resources > compares entries case-sensitively'],
  },
  {
    name: 'names-are-not-looked-at',
    find: ' &&\n    (resourceNames.length === 0 || resourceNames.includes(name))',
    replace: '',
    fails: ['Resources > restricts a rule to its resourceNames'],
  },
  {
    name: 'no-name-passes-every-name',
    find: 'resourceNames.includes(name))',
    replace: "name === '' || resourceNames.includes(name))",
    fails: ["Resources > doesn't allow a request with no name if resourceNames is set"],
  },
  {
    name: 'names-never-match-a-create',
    find: 'resourceNames.includes(name))',
    replace: "(verb !== 'create' && resourceNames.includes(name)))",
    fails: ['Resources > checks resourceNames against the name, whatever the verb'],
  },
  {
    name: 'star-is-any-name',
    find: 'resourceNames.includes(name))',
    replace: 'listed(resourceNames, name))',
    fails: ['Resources > treats * and the empty string as ordinary names'],
  },
  {
    name: 'empty-names-match-nothing',
    find: 'resourceNames = [] } = rule;',
    replace: 'resourceNames } = rule;',
    fails: ['Resources > requires the verb, group and resource to all match'],
  },
  {
    name: 'star-is-every-user',
    find: "if (kind === 'User') return user.name === name;",
    replace: "if (kind === 'User') return listed([name], user.name);",
    fails: ['Subjects > treats * as an ordinary name'],
  },
  {
    name: 'a-group-may-be-a-user',
    find: 'return user.groups.includes(name);',
    replace: 'return [user.name, ...user.groups].includes(name);',
    fails: ['Subjects > matches a Group if the user is in it'],
  },
  {
    name: 'service-account-by-its-short-name',
    find: 'return user.name === `system:serviceaccount:${namespace}:${name}`;',
    replace: "return user.name.split(':').at(-1) === name;",
    fails: ['Subjects > matches a ServiceAccount to its username'],
  },
  {
    name: 'service-account-always-of-the-binding',
    find: 'subject.namespace || bindingNamespace',
    replace: 'bindingNamespace',
    fails: [
      'Subjects > matches a ServiceAccount to its username',
      'Namespaces > grants permissions to a service account from another namespace',
    ],
  },
  {
    name: 'empty-namespace-is-a-namespace',
    find: 'subject.namespace || bindingNamespace',
    replace: 'subject.namespace ?? bindingNamespace',
    fails: ["Subjects > uses the binding's namespace for a ServiceAccount that has none"],
  },
  {
    name: 'compares-the-end-of-the-long-name',
    find: 'user.name === `system:serviceaccount:${namespace}:${name}`',
    replace: 'user.name.endsWith(`${namespace}:${name}`)',
    fails: ["Subjects > compares a service account's whole username"],
  },
  {
    name: 'searches-the-group-in-a-text',
    find: 'user.groups.includes(name)',
    replace: 'user.groups.join().includes(name)',
    fails: ["Subjects > doesn't confuse similar names"],
  },
  {
    name: 'a-group-has-groups-below-it',
    find: 'user.groups.includes(name)',
    replace: 'user.groups.some((group) => `${group}:`.startsWith(`${name}:`))',
    fails: ["Subjects > doesn't confuse similar names"],
  },
  {
    name: 'splits-the-long-name',
    find: 'return user.name === `system:serviceaccount:${namespace}:${name}`;',
    replace:
      "const [, type, at, account] = user.name.split(':');\n  return type === 'serviceaccount' && at === namespace && account === name;",
    fails: ["Subjects > compares a service account's whole username"],
  },
  {
    name: 'unknown-kinds-are-users',
    find: "if (kind === 'User') return",
    replace: "if (kind !== 'Group' && kind !== 'ServiceAccount') return",
    fails: ['Subjects > matches nobody for any other kind of subject'],
  },
  {
    name: 'every-binding-is-for-everybody',
    find: 'binding.subjects?.find((each) => subjectMatches(each, user, home))',
    replace: 'binding.subjects?.[0]',
    fails: ["Bindings > grants a role only to its binding's subjects"],
  },
  {
    name: 'every-subject-must-be-the-user',
    find: 'return subject ? [',
    replace:
      'return subject && binding.subjects?.every((each) => subjectMatches(each, user, home)) ? [',
    fails: ["Bindings > grants a role only to its binding's subjects"],
  },
  {
    name: 'tells-the-last-subject',
    find: 'binding.subjects?.find(',
    replace: 'binding.subjects?.findLast(',
    fails: ['Bindings > names the allowing binding and its first matching subject in the reason'],
  },
  {
    name: 'the-first-binding-decides',
    find: 'const allowing = grants.find(',
    replace: 'const allowing = grants.slice(0, 1).find(',
    fails: [
      'Bindings > allows a request if any rule in any role does',
      'Namespaces > adds namespaced permissions to cluster-wide ones',
    ],
  },
  {
    name: 'every-rule-must-allow-it',
    find: 'rulesOf([grant]).some(',
    replace: 'rulesOf([grant]).every(',
    fails: ['Bindings > allows a request if any rule in any role does'],
  },
  {
    name: 'a-missing-role-ends-the-search',
    find: 'const allowing = grants.find(',
    replace: 'const allowing = grants.every(({ role }) => role) && grants.find(',
    fails: ['Bindings > grants nothing for a missing role, but still uses the other bindings'],
  },
  {
    name: 'keeps-missing-roles-to-itself',
    find: 'explainDecision(grants, allowing)',
    replace: 'allowing ? explainDecision(grants, allowing) : ""',
    fails: ['Bindings > names the missing role in the reason for a denial'],
  },
  {
    name: 'masters-may-do-everything',
    find: 'allowed: allowing !== undefined,',
    replace:
      "allowed: allowing !== undefined || attributes.user.groups.includes('system:masters'),",
    fails: ['Bindings > gives no group special treatment, not even system:masters'],
  },
  {
    name: 'reads-the-bindings-once',
    find: '    this.#listers = listers;',
    replace:
      '    const all = listers.clusterRoleBindings.list();\n    this.#listers = { ...listers, clusterRoleBindings: { ...listers.clusterRoleBindings, list: () => all } };',
    fails: ['Bindings > sees a changed role on the next request'],
  },
  {
    name: 'role-bindings-of-all-namespaces-count',
    find: 'roleBindings.list(namespace)',
    replace: 'roleBindings.list()',
    fails: ['Namespaces > applies a RoleBinding in its own namespace'],
  },
  {
    name: 'compares-the-beginning-of-the-namespace',
    find: 'roleBindings.list(namespace)',
    replace:
      'roleBindings.list().filter(({ metadata }) => metadata.namespace?.startsWith(namespace))',
    fails: ['Namespaces > applies a RoleBinding in its own namespace'],
  },
  {
    name: 'reads-the-bindings-of-a-namespace-once',
    find: '    this.#listers = listers;',
    replace: `    const known = new Map<string, ReturnType<typeof listers.roleBindings.list>>();
    const list = (namespace = '') => {
      const bindings = known.get(namespace) ?? listers.roleBindings.list(namespace);
      known.set(namespace, bindings);
      return bindings;
    };
    this.#listers = { ...listers, roleBindings: { get: () => undefined, list } };`,
    fails: ['Namespaces > sees a change in a namespace on the next request'],
  },
  {
    name: 'no-namespace-sees-all-role-bindings',
    find: "namespace === '' ? [] : roleBindings",
    replace: 'roleBindings',
    fails: ['Namespaces > ignores RoleBindings for a request with no namespace'],
  },
  {
    name: 'role-bindings-give-only-roles',
    find: "if (kind === 'ClusterRole') return clusterRoles",
    replace: "if (kind === 'ClusterRole' && home === '') return clusterRoles",
    fails: ["Namespaces > applies a RoleBinding's ClusterRole only in that namespace"],
  },
  {
    name: 'looks-for-a-role-by-name-alone',
    find: "if (kind === 'ClusterRole') return clusterRoles.get('', name);",
    replace:
      "const local = roles.get(home, name);\n    if (local || kind === 'ClusterRole') return local ?? clusterRoles.get('', name);",
    fails: ['Namespaces > distinguishes a Role from a ClusterRole with the same name'],
  },
  {
    name: 'roles-of-all-namespaces-count',
    find: "kind === 'Role' ? roles.get(home, name)",
    replace: "kind === 'Role' ? roles.list().find(({ metadata }) => metadata.name === name)",
    fails: [
      "Namespaces > doesn't use a Role from another namespace",
      "Namespaces > doesn't let a ClusterRoleBinding grant a Role",
    ],
  },
  {
    name: 'a-missing-role-is-that-of-the-namespace-default',
    find: 'roles.get(home, name) : undefined',
    replace: "(roles.get(home, name) ?? roles.get('default', name)) : undefined",
    fails: ["Namespaces > doesn't use a Role from another namespace"],
  },
  {
    name: 'what-is-no-role-is-a-cluster-role',
    find: 'roles.get(home, name) : undefined',
    replace: "roles.get(home, name) : clusterRoles.get('', name)",
    fails: ['Namespaces > finds no role for a roleRef of any other kind'],
  },
  {
    name: 'a-star-at-the-end-of-a-name-is-a-pattern',
    find: '(resourceNames.length === 0 || resourceNames.includes(name))',
    replace:
      "(resourceNames.length === 0 || resourceNames.some((n) => n === name || (n.length > 1 && n.endsWith('*') && name.startsWith(n.slice(0, -1)))))",
    fails: ["Resources > doesn't confuse similar entries"],
  },
  {
    name: 'a-star-before-a-group-is-a-pattern',
    find: 'listed(apiGroups, apiGroup) &&',
    replace:
      "(listed(apiGroups, apiGroup) || (apiGroups ?? []).some((g) => g.startsWith('*.') && apiGroup.endsWith(g.slice(1)))) &&",
    fails: ["Resources > doesn't confuse similar entries"],
  },
  {
    name: 'capitals-of-groups-do-not-count',
    find: 'user.groups.includes(name)',
    replace: 'user.groups.some((g) => g.toLowerCase() === name.toLowerCase())',
    fails: ["Subjects > doesn't confuse similar names"],
  },
  {
    name: 'guesses-groups-from-the-name-of-the-user',
    find: 'user.groups.includes(name)',
    replace:
      "user.groups.includes(name) || (name === 'system:serviceaccounts' && user.name.startsWith('system:serviceaccount:'))",
    fails: ['Subjects > uses only the name and groups that the user actually has'],
  },
  {
    name: 'a-user-is-never-a-service-account',
    find: 'return user.name === name;',
    replace: "return user.name === name && !name.startsWith('system:serviceaccount:');",
    fails: ['Subjects > matches a User on its name alone'],
  },
  {
    name: 'a-user-has-a-namespace',
    find: 'return user.name === name;',
    replace:
      'return user.name === name && (!subject.namespace || subject.namespace === bindingNamespace);',
    fails: ['Subjects > matches a User on its name alone'],
  },
  {
    name: 'the-name-of-an-account-is-a-regular-expression',
    find: 'return user.name === `system:serviceaccount:${namespace}:${name}`;',
    replace:
      "return name !== '*' && new RegExp(`^system:serviceaccount:${namespace}:${name}$`).test(user.name);",
    fails: ["Subjects > compares a service account's whole username"],
  },
  {
    name: 'a-user-is-also-meant-by-its-uid',
    find: 'return user.name === name;',
    replace: 'return user.name === name || (user as any).uid === name;',
    fails: ['Subjects > uses only the name and groups that the user actually has'],
  },
  {
    name: 'refuses-all-that-is-anonymous',
    find: 'const grants = this.#grantsOf(attributes.user, attributes.namespace);',
    replace:
      "if (attributes.user.name === 'system:anonymous') return { allowed: false, reason: '' };\nconst grants = this.#grantsOf(attributes.user, attributes.namespace);",
    fails: ['Bindings > gives no user or role special treatment, whatever its name'],
  },
  {
    name: 'skips-bindings-that-are-being-deleted',
    find: 'const subject = binding.subjects?.find((each) => subjectMatches(each, user, home));',
    replace:
      'if (binding.metadata.deletionTimestamp) return [];\nconst subject = binding.subjects?.find((each) => subjectMatches(each, user, home));',
    fails: ['Bindings > uses a role and a binding for as long as the listers return them'],
  },
  {
    name: 'skips-roles-that-are-being-deleted',
    find: "if (kind === 'ClusterRole') return clusterRoles.get('', name);",
    replace:
      "if (kind === 'ClusterRole') { const r = clusterRoles.get('', name); return r?.metadata.deletionTimestamp ? undefined : r; }",
    fails: ['Bindings > uses a role and a binding for as long as the listers return them'],
  },
  {
    name: 'skips-collected-rules',
    find: "if (kind === 'ClusterRole') return clusterRoles.get('', name);",
    replace:
      "if (kind === 'ClusterRole') { const r = clusterRoles.get('', name); return r?.aggregationRule ? { ...r, rules: [] } : r; }",
    fails: ['Bindings > uses the rules of an aggregated role'],
  },
  {
    name: 'takes-each-name-of-a-role-once',
    find: 'const grants = this.#grantsOf(attributes.user, attributes.namespace);',
    replace:
      'const seen = new Set<string>(); const grants = this.#grantsOf(attributes.user, attributes.namespace).filter((g) => !g.role || (!seen.has(g.binding.roleRef.name) && seen.add(g.binding.roleRef.name)));',
    fails: ['Namespaces > distinguishes a Role from a ClusterRole with the same name'],
  },
  {
    name: 'reads-only-50-bindings',
    find: '...clusterRoleBindings.list(),',
    replace: '...clusterRoleBindings.list().slice(0, 50),',
    fails: ['Bindings > checks every binding, subject, group and rule, even the last of many'],
  },
  {
    name: 'reads-only-10-subjects',
    find: 'binding.subjects?.find(',
    replace: 'binding.subjects?.slice(0, 10).find(',
    fails: ['Bindings > checks every binding, subject, group and rule, even the last of many'],
  },
  {
    name: 'reads-only-10-rules',
    find: 'rulesOf([grant]).some(',
    replace: 'rulesOf([grant]).slice(0, 10).some(',
    fails: ['Bindings > checks every binding, subject, group and rule, even the last of many'],
  },
  {
    name: 'reads-only-10-groups',
    find: 'user.groups.includes(name)',
    replace: 'user.groups.slice(0, 10).includes(name)',
    fails: ['Bindings > checks every binding, subject, group and rule, even the last of many'],
  },
  {
    name: 'no-role-binding-counts-for-its-own-namespace-object',
    find: 'const grants = this.#grantsOf(attributes.user, attributes.namespace);',
    replace:
      "const grants = this.#grantsOf(attributes.user, attributes.resource === 'namespaces' ? '' : attributes.namespace);",
    fails: ['Namespaces > takes the namespace from the request, not from its resource or user'],
  },
  {
    name: 'no-namespace-is-that-of-the-account',
    find: 'const grants = this.#grantsOf(attributes.user, attributes.namespace);',
    replace:
      "const grants = this.#grantsOf(attributes.user, attributes.namespace || (attributes.user.name.startsWith('system:serviceaccount:') ? attributes.user.name.split(':')[2]! : ''));",
    fails: ['Namespaces > takes the namespace from the request, not from its resource or user'],
  },
  {
    name: 'cluster-admin-needs-no-rules',
    find: 'rulesOf([grant]).some((rule) => ruleAllows(rule, attributes)),',
    replace:
      "grant.binding.roleRef.name === 'cluster-admin' || rulesOf([grant]).some((rule) => ruleAllows(rule, attributes)),",
    fails: ['Bindings > gives no user or role special treatment, whatever its name'],
  },
  {
    name: 'remembers-subjects-by-the-name-of-the-user',
    find: 'const subject = binding.subjects?.find((each) => subjectMatches(each, user, home));',
    replace:
      'const known = ((this as any).known ??= new WeakMap());\n      const byName = known.get(binding) ?? known.set(binding, new Map()).get(binding);\n      if (!byName.has(user.name))\n        byName.set(user.name, binding.subjects?.find((each) => subjectMatches(each, user, home)));\n      const subject = byName.get(user.name);',
    fails: ['Bindings > handles a user whose groups change between requests'],
  },
  {
    name: 'a-deleted-role-keeps-its-last-rules',
    find: "if (kind === 'ClusterRole') return clusterRoles.get('', name);",
    replace:
      "const last = ((this as any).last ??= new Map());\n    if (kind === 'ClusterRole') return last.set(name, clusterRoles.get('', name) ?? last.get(name)).get(name);",
    fails: ['Bindings > sees a changed role on the next request'],
  },
];
