// biome-ignore-all lint/suspicious/noTemplateCurlyInString: parts of the reference

import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make with roles and bindings. */
export const mutants: Mutant[] = [
  {
    name: 'resource-covers-its-subresources',
    find: 'fitting.some(',
    replace: '[...fitting, resource].some(',
    fails: ['Resources > a subresource must be named'],
  },
  {
    name: 'ignores-the-subresource',
    find: '[`${resource}/${subresource}`, ',
    replace: '[resource, ',
    fails: ['Resources > a subresource must be named'],
  },
  {
    name: 'knows-no-star-before-a-subresource',
    find: ', `*/${subresource}`]',
    replace: ']',
    fails: ['Resources > */scale covers that subresource of every resource, and nothing else'],
  },
  {
    name: 'the-end-of-a-name-is-a-subresource',
    find: 'fitting.some((each) => listed(resources, each))',
    replace:
      "(listed(resources, fitting[0]!) || resources?.some((each) => each.startsWith('*/') && subresource.endsWith(each.slice(2)))) === true",
    fails: ['Resources > */scale covers that subresource of every resource, and nothing else'],
  },
  {
    name: 'star-stands-for-any-text',
    find: "entries.includes('*') || entries.includes(wanted)",
    replace: "entries.some((entry) => new RegExp(`^${entry.replaceAll('*', '.*')}$`).test(wanted))",
    fails: [
      'Resources > * as verb covers all verbs, also those yet to be invented',
      'Resources > there are no other patterns',
    ],
  },
  {
    name: 'star-misses-subresources',
    find: 'fitting.some((each) => listed(resources, each))',
    replace: "(subresource ? fitting : [resource, '*']).some((each) => resources?.includes(each))",
    fails: ['Resources > * covers resources and subresources'],
  },
  {
    name: 'star-counts-only-as-the-first-entry',
    find: "entries.includes('*')",
    replace: "entries[0] === '*'",
    fails: ['Resources > * as verb covers all verbs, also those yet to be invented'],
  },
  {
    name: 'the-beginning-of-a-verb-is-enough',
    find: 'listed(verbs, verb) &&',
    replace: "verbs.some((each) => each === '*' || verb.startsWith(each)) &&",
    fails: ['Resources > no entry stands for another one'],
  },
  {
    name: 'core-group-means-any-group',
    find: 'listed(apiGroups, apiGroup) &&',
    replace: "(listed(apiGroups, apiGroup) || listed(apiGroups, '')) &&",
    fails: ['Resources > the core group is a group like others'],
  },
  {
    name: 'absent-groups-mean-any-group',
    find: 'listed(apiGroups, apiGroup) &&',
    replace: '(!apiGroups?.length || listed(apiGroups, apiGroup)) &&',
    fails: ['Resources > an absent or empty list fits nothing'],
  },
  {
    name: 'forgets-the-group',
    find: 'listed(apiGroups, apiGroup) &&',
    replace: 'apiGroups?.length &&',
    fails: ['Resources > verb, group and resource must all fit'],
  },
  {
    name: 'ignores-capitals',
    find: 'entries.includes(wanted)',
    replace: 'entries.some((entry) => entry.toLowerCase() === wanted)',
    fails: ['Resources > capitals count'],
  },
  {
    name: 'names-are-not-looked-at',
    find: ' &&\n    (resourceNames.length === 0 || resourceNames.includes(name))',
    replace: '',
    fails: ['Resources > resource names restrict a rule to these'],
  },
  {
    name: 'no-name-passes-every-name',
    find: 'resourceNames.includes(name))',
    replace: "name === '' || resourceNames.includes(name))",
    fails: ['Resources > with names, a request without a name is not allowed'],
  },
  {
    name: 'names-never-match-a-create',
    find: 'resourceNames.includes(name))',
    replace: "(verb !== 'create' && resourceNames.includes(name)))",
    fails: ['Resources > the name decides, not the verb'],
  },
  {
    name: 'star-is-any-name',
    find: 'resourceNames.includes(name))',
    replace: 'listed(resourceNames, name))',
    fails: ['Resources > * and the empty text are no patterns among names'],
  },
  {
    name: 'empty-names-match-nothing',
    find: 'resourceNames = [] } = rule;',
    replace: 'resourceNames } = rule;',
    fails: ['Resources > verb, group and resource must all fit'],
  },
  {
    name: 'star-is-every-user',
    find: "if (kind === 'User') return user.name === name;",
    replace: "if (kind === 'User') return listed([name], user.name);",
    fails: ['Subjects > * is a name like others'],
  },
  {
    name: 'a-group-may-be-a-user',
    find: 'return user.groups.includes(name);',
    replace: 'return [user.name, ...user.groups].includes(name);',
    fails: ['Subjects > a group is meant when the user is in it'],
  },
  {
    name: 'service-account-by-its-short-name',
    find: 'return user.name === `system:serviceaccount:${namespace}:${name}`;',
    replace: "return user.name.split(':').at(-1) === name;",
    fails: ['Subjects > a service account is the user of that long name'],
  },
  {
    name: 'service-account-always-of-the-binding',
    find: 'subject.namespace || bindingNamespace',
    replace: 'bindingNamespace',
    fails: [
      'Subjects > a service account is the user of that long name',
      'Namespaces > an account of another namespace can have rights in this one',
    ],
  },
  {
    name: 'empty-namespace-is-a-namespace',
    find: 'subject.namespace || bindingNamespace',
    replace: 'subject.namespace ?? bindingNamespace',
    fails: ['Subjects > its namespace is that of the binding when it names none'],
  },
  {
    name: 'compares-the-end-of-the-long-name',
    find: 'user.name === `system:serviceaccount:${namespace}:${name}`',
    replace: 'user.name.endsWith(`${namespace}:${name}`)',
    fails: ['Subjects > a service account has its whole long name'],
  },
  {
    name: 'searches-the-group-in-a-text',
    find: 'user.groups.includes(name)',
    replace: 'user.groups.join().includes(name)',
    fails: ['Subjects > names that are alike are not the same'],
  },
  {
    name: 'a-group-has-groups-below-it',
    find: 'user.groups.includes(name)',
    replace: 'user.groups.some((group) => `${group}:`.startsWith(`${name}:`))',
    fails: ['Subjects > names that are alike are not the same'],
  },
  {
    name: 'splits-the-long-name',
    find: 'return user.name === `system:serviceaccount:${namespace}:${name}`;',
    replace:
      "const [, type, at, account] = user.name.split(':');\n  return type === 'serviceaccount' && at === namespace && account === name;",
    fails: ['Subjects > a service account has its whole long name'],
  },
  {
    name: 'unknown-kinds-are-users',
    find: "if (kind === 'User') return",
    replace: "if (kind !== 'Group' && kind !== 'ServiceAccount') return",
    fails: ['Subjects > other kinds are nobody'],
  },
  {
    name: 'every-binding-is-for-everybody',
    find: 'binding.subjects?.find((each) => subjectMatches(each, user, home))',
    replace: 'binding.subjects?.[0]',
    fails: ['Bindings > only those have a role to whom it is bound'],
  },
  {
    name: 'every-subject-must-be-the-user',
    find: 'return subject ? [',
    replace:
      'return subject && binding.subjects?.every((each) => subjectMatches(each, user, home)) ? [',
    fails: ['Bindings > only those have a role to whom it is bound'],
  },
  {
    name: 'tells-the-last-subject',
    find: 'binding.subjects?.find(',
    replace: 'binding.subjects?.findLast(',
    fails: [
      'Bindings > the reason names the binding that allows the request, and its first subject that fits',
    ],
  },
  {
    name: 'the-first-binding-decides',
    find: 'const allowing = grants.find(',
    replace: 'const allowing = grants.slice(0, 1).find(',
    fails: [
      'Bindings > any rule of any role is enough, and none takes anything away',
      'Namespaces > rights in a namespace come on top of those everywhere',
    ],
  },
  {
    name: 'every-rule-must-allow-it',
    find: 'rulesOf([grant]).some(',
    replace: 'rulesOf([grant]).every(',
    fails: ['Bindings > any rule of any role is enough, and none takes anything away'],
  },
  {
    name: 'a-missing-role-ends-the-search',
    find: 'const allowing = grants.find(',
    replace: 'const allowing = grants.every(({ role }) => role) && grants.find(',
    fails: [
      'Bindings > a role that does not exist gives nothing, and the other bindings still count',
    ],
  },
  {
    name: 'keeps-missing-roles-to-itself',
    find: 'explainDecision(grants, allowing)',
    replace: 'allowing ? explainDecision(grants, allowing) : ""',
    fails: ['Bindings > the reason of a no tells which role is missing'],
  },
  {
    name: 'masters-may-do-everything',
    find: 'allowed: allowing !== undefined,',
    replace:
      "allowed: allowing !== undefined || attributes.user.groups.includes('system:masters'),",
    fails: ['Bindings > no group is special, not even system:masters'],
  },
  {
    name: 'reads-the-bindings-once',
    find: '    this.#listers = listers;',
    replace:
      '    const all = listers.clusterRoleBindings.list();\n    this.#listers = { ...listers, clusterRoleBindings: { ...listers.clusterRoleBindings, list: () => all } };',
    fails: ['Bindings > a change counts for the next question'],
  },
  {
    name: 'role-bindings-of-all-namespaces-count',
    find: 'roleBindings.list(namespace)',
    replace: 'roleBindings.list()',
    fails: ['Namespaces > a RoleBinding counts in its namespace'],
  },
  {
    name: 'compares-the-beginning-of-the-namespace',
    find: 'roleBindings.list(namespace)',
    replace:
      'roleBindings.list().filter(({ metadata }) => metadata.namespace?.startsWith(namespace))',
    fails: ['Namespaces > a RoleBinding counts in its namespace'],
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
    fails: ['Namespaces > a change in a namespace counts for the next question'],
  },
  {
    name: 'no-namespace-sees-all-role-bindings',
    find: "namespace === '' ? [] : roleBindings",
    replace: 'roleBindings',
    fails: ['Namespaces > a request without a namespace sees no RoleBinding'],
  },
  {
    name: 'role-bindings-give-only-roles',
    find: "if (kind === 'ClusterRole') return clusterRoles",
    replace: "if (kind === 'ClusterRole' && home === '') return clusterRoles",
    fails: ['Namespaces > a ClusterRole in a RoleBinding counts in that namespace only'],
  },
  {
    name: 'looks-for-a-role-by-name-alone',
    find: "if (kind === 'ClusterRole') return clusterRoles.get('', name);",
    replace:
      "const local = roles.get(home, name);\n    if (local || kind === 'ClusterRole') return local ?? clusterRoles.get('', name);",
    fails: ['Namespaces > Role and ClusterRole of the same name are two things'],
  },
  {
    name: 'roles-of-all-namespaces-count',
    find: "kind === 'Role' ? roles.get(home, name)",
    replace: "kind === 'Role' ? roles.list().find(({ metadata }) => metadata.name === name)",
    fails: [
      'Namespaces > a Role of another namespace is another Role',
      'Namespaces > a ClusterRoleBinding cannot give a Role',
    ],
  },
  {
    name: 'a-missing-role-is-that-of-the-namespace-default',
    find: 'roles.get(home, name) : undefined',
    replace: "(roles.get(home, name) ?? roles.get('default', name)) : undefined",
    fails: ['Namespaces > a Role of another namespace is another Role'],
  },
  {
    name: 'what-is-no-role-is-a-cluster-role',
    find: 'roles.get(home, name) : undefined',
    replace: "roles.get(home, name) : clusterRoles.get('', name)",
    fails: ['Namespaces > a reference to another kind names no role'],
  },
  {
    name: 'a-star-at-the-end-of-a-name-is-a-pattern',
    find: '(resourceNames.length === 0 || resourceNames.includes(name))',
    replace:
      "(resourceNames.length === 0 || resourceNames.some((n) => n === name || (n.length > 1 && n.endsWith('*') && name.startsWith(n.slice(0, -1)))))",
    fails: ['Resources > no entry stands for another one'],
  },
  {
    name: 'a-star-before-a-group-is-a-pattern',
    find: 'listed(apiGroups, apiGroup) &&',
    replace:
      "(listed(apiGroups, apiGroup) || (apiGroups ?? []).some((g) => g.startsWith('*.') && apiGroup.endsWith(g.slice(1)))) &&",
    fails: ['Resources > no entry stands for another one'],
  },
  {
    name: 'capitals-of-groups-do-not-count',
    find: 'user.groups.includes(name)',
    replace: 'user.groups.some((g) => g.toLowerCase() === name.toLowerCase())',
    fails: ['Subjects > names that are alike are not the same'],
  },
  {
    name: 'guesses-groups-from-the-name-of-the-user',
    find: 'user.groups.includes(name)',
    replace:
      "user.groups.includes(name) || (name === 'system:serviceaccounts' && user.name.startsWith('system:serviceaccount:'))",
    fails: ['Subjects > a user has only the name and the groups that it comes with'],
  },
  {
    name: 'a-user-is-never-a-service-account',
    find: 'return user.name === name;',
    replace: "return user.name === name && !name.startsWith('system:serviceaccount:');",
    fails: ['Subjects > a User is found by its name alone'],
  },
  {
    name: 'a-user-has-a-namespace',
    find: 'return user.name === name;',
    replace:
      'return user.name === name && (!subject.namespace || subject.namespace === bindingNamespace);',
    fails: ['Subjects > a User is found by its name alone'],
  },
  {
    name: 'the-name-of-an-account-is-a-regular-expression',
    find: 'return user.name === `system:serviceaccount:${namespace}:${name}`;',
    replace:
      "return name !== '*' && new RegExp(`^system:serviceaccount:${namespace}:${name}$`).test(user.name);",
    fails: ['Subjects > a service account has its whole long name'],
  },
  {
    name: 'a-user-is-also-meant-by-its-uid',
    find: 'return user.name === name;',
    replace: 'return user.name === name || (user as any).uid === name;',
    fails: ['Subjects > a user has only the name and the groups that it comes with'],
  },
  {
    name: 'refuses-all-that-is-anonymous',
    find: 'const grants = this.#grantsOf(attributes.user, attributes.namespace);',
    replace:
      "if (attributes.user.name === 'system:anonymous') return { allowed: false, reason: '' };\nconst grants = this.#grantsOf(attributes.user, attributes.namespace);",
    fails: ['Bindings > no user and no role is special, whatever its name is'],
  },
  {
    name: 'skips-bindings-that-are-being-deleted',
    find: 'const subject = binding.subjects?.find((each) => subjectMatches(each, user, home));',
    replace:
      'if (binding.metadata.deletionTimestamp) return [];\nconst subject = binding.subjects?.find((each) => subjectMatches(each, user, home));',
    fails: ['Bindings > a role and a binding count as long as the listers have them'],
  },
  {
    name: 'skips-roles-that-are-being-deleted',
    find: "if (kind === 'ClusterRole') return clusterRoles.get('', name);",
    replace:
      "if (kind === 'ClusterRole') { const r = clusterRoles.get('', name); return r?.metadata.deletionTimestamp ? undefined : r; }",
    fails: ['Bindings > a role and a binding count as long as the listers have them'],
  },
  {
    name: 'skips-collected-rules',
    find: "if (kind === 'ClusterRole') return clusterRoles.get('', name);",
    replace:
      "if (kind === 'ClusterRole') { const r = clusterRoles.get('', name); return r?.aggregationRule ? { ...r, rules: [] } : r; }",
    fails: ['Bindings > the rules of a role count, also if a controller has collected them'],
  },
  {
    name: 'takes-each-name-of-a-role-once',
    find: 'const grants = this.#grantsOf(attributes.user, attributes.namespace);',
    replace:
      'const seen = new Set<string>(); const grants = this.#grantsOf(attributes.user, attributes.namespace).filter((g) => !g.role || (!seen.has(g.binding.roleRef.name) && seen.add(g.binding.roleRef.name)));',
    fails: ['Namespaces > Role and ClusterRole of the same name are two things'],
  },
  {
    name: 'reads-only-50-bindings',
    find: '...clusterRoleBindings.list(),',
    replace: '...clusterRoleBindings.list().slice(0, 50),',
    fails: ['Bindings > every binding, subject, group and rule counts, also the last of many'],
  },
  {
    name: 'reads-only-10-subjects',
    find: 'binding.subjects?.find(',
    replace: 'binding.subjects?.slice(0, 10).find(',
    fails: ['Bindings > every binding, subject, group and rule counts, also the last of many'],
  },
  {
    name: 'reads-only-10-rules',
    find: 'rulesOf([grant]).some(',
    replace: 'rulesOf([grant]).slice(0, 10).some(',
    fails: ['Bindings > every binding, subject, group and rule counts, also the last of many'],
  },
  {
    name: 'reads-only-10-groups',
    find: 'user.groups.includes(name)',
    replace: 'user.groups.slice(0, 10).includes(name)',
    fails: ['Bindings > every binding, subject, group and rule counts, also the last of many'],
  },
  {
    name: 'no-role-binding-counts-for-its-own-namespace-object',
    find: 'const grants = this.#grantsOf(attributes.user, attributes.namespace);',
    replace:
      "const grants = this.#grantsOf(attributes.user, attributes.resource === 'namespaces' ? '' : attributes.namespace);",
    fails: [
      'Namespaces > the request says what its namespace is, not its resource and not its user',
    ],
  },
  {
    name: 'no-namespace-is-that-of-the-account',
    find: 'const grants = this.#grantsOf(attributes.user, attributes.namespace);',
    replace:
      "const grants = this.#grantsOf(attributes.user, attributes.namespace || (attributes.user.name.startsWith('system:serviceaccount:') ? attributes.user.name.split(':')[2]! : ''));",
    fails: [
      'Namespaces > the request says what its namespace is, not its resource and not its user',
    ],
  },
  {
    name: 'cluster-admin-needs-no-rules',
    find: 'rulesOf([grant]).some((rule) => ruleAllows(rule, attributes)),',
    replace:
      "grant.binding.roleRef.name === 'cluster-admin' || rulesOf([grant]).some((rule) => ruleAllows(rule, attributes)),",
    fails: ['Bindings > no user and no role is special, whatever its name is'],
  },
  {
    name: 'remembers-subjects-by-the-name-of-the-user',
    find: 'const subject = binding.subjects?.find((each) => subjectMatches(each, user, home));',
    replace:
      'const known = ((this as any).known ??= new WeakMap());\n      const byName = known.get(binding) ?? known.set(binding, new Map()).get(binding);\n      if (!byName.has(user.name))\n        byName.set(user.name, binding.subjects?.find((each) => subjectMatches(each, user, home)));\n      const subject = byName.get(user.name);',
    fails: ['Bindings > the groups of a user can be others in the next request'],
  },
  {
    name: 'a-deleted-role-keeps-its-last-rules',
    find: "if (kind === 'ClusterRole') return clusterRoles.get('', name);",
    replace:
      "const last = ((this as any).last ??= new Map());\n    if (kind === 'ClusterRole') return last.set(name, clusterRoles.get('', name) ?? last.get(name)).get(name);",
    fails: ['Bindings > a change counts for the next question'],
  },
];
