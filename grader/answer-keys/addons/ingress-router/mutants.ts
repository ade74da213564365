// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are fragments of the reference solution
import type { Mutant } from '../../../author/mutant.ts';

const specific = 'The most specific rule';
const service = 'Routing a request';

/** Common mistakes with hosts, paths and rule precedence. */
export const mutants: Mutant[] = [
  {
    name: 'capital-letters-are-another-host',
    find: 'requestHost.toLowerCase()',
    replace: 'requestHost',
    fails: ["Hosts > ignores the case of the request's host (rule 1)"],
  },
  {
    name: 'the-port-belongs-to-the-host',
    find: ".replace(/:.*/, '')",
    replace: '',
    fails: ["Hosts > ignores the request's port (rule 1)"],
  },
  {
    name: 'a-star-stands-for-many-labels',
    find: "return host.replace(/[^.]+/, '*') === ruleHost;",
    replace: 'return host.endsWith(ruleHost.slice(1));',
    fails: ['Hosts > matches a wildcard with exactly one label (rule 2)'],
  },
  {
    name: 'a-star-stands-for-no-label-too',
    find: "return host.replace(/[^.]+/, '*') === ruleHost;",
    replace: "return [host, host.replace(/^[^.]+\\./, '')].includes(ruleHost.slice(2));",
    fails: ['Hosts > matches a wildcard with exactly one label (rule 2)'],
  },
  {
    name: 'a-star-forgets-its-dot',
    find: "return host.replace(/[^.]+/, '*') === ruleHost;",
    replace:
      "return host.endsWith(ruleHost.slice(2)) && host.split('.').length <= ruleHost.split('.').length && host !== ruleHost.slice(2);",
    fails: ['Hosts > requires everything after the wildcard to be equal (rule 2)'],
  },
  {
    name: 'a-dot-is-any-character',
    find: "return host.replace(/[^.]+/, '*') === ruleHost;",
    replace: "return new RegExp('^' + ruleHost.replace('*', '[^.]+') + '$').test(host);",
    fails: ['Hosts > requires everything after the wildcard to be equal (rule 2)'],
  },
  {
    name: 'an-empty-host-fits-nothing',
    find: "  if (ruleHost === '') return true;\n",
    replace: '',
    fails: ['Hosts > matches every request with an empty host (rule 3)'],
  },
  {
    name: 'compares-letters-and-not-parts',
    find: "rulePath.replace(/\\/?$/, '/')",
    replace: "rulePath.replace(/\\/$/, '')",
    fails: ['Paths > compares whole segments with Prefix (rule 6)'],
  },
  {
    name: 'finds-a-prefix-in-the-middle',
    find: '.startsWith(rulePath.',
    replace: '.includes(rulePath.',
    fails: ['Paths > matches the path and everything under it with Prefix (rule 6)'],
  },
  {
    name: 'a-slash-at-the-end-of-a-prefix-counts',
    find: "rulePath.replace(/\\/?$/, '/')",
    replace: "(rulePath === '/' ? rulePath : rulePath + '/')",
    fails: ["Paths > ignores the rule's trailing slash with Prefix (rule 6)"],
  },
  {
    name: 'exact-ignores-a-slash-at-the-end',
    find: 'return path === rulePath;',
    replace: "return path.replace(/\\/$/, '') === rulePath.replace(/\\/$/, '');",
    fails: ['Paths > treats case and a trailing slash as significant with Exact (rule 5)'],
  },
  {
    name: 'paths-in-any-case',
    find: "requestPath.replace(/\\?.*/, '')",
    replace: "requestPath.replace(/\\?.*/, '').toLowerCase()",
    fails: ['Paths > treats case and a trailing slash as significant with Exact (rule 5)'],
  },
  {
    name: 'the-query-belongs-to-the-path',
    find: "requestPath.replace(/\\?.*/, '')",
    replace: 'requestPath',
    fails: ['Paths > ignores the query string (rule 4)'],
  },
  {
    name: 'the-query-begins-at-the-last-question-mark',
    find: "requestPath.replace(/\\?.*/, '')",
    replace: "requestPath.replace(/\\?[^?]*$/, '')",
    fails: ['Paths > ignores the query string (rule 4)'],
  },
  {
    name: 'other-path-types-are-exact',
    find: "if (pathType === 'Exact') return",
    replace: "if (pathType !== 'Prefix') return",
    fails: ['Paths > treats any other pathType like Prefix (rule 6)'],
  },
  {
    name: 'the-first-rule-that-fits-wins',
    find: 'hostRank(b) - hostRank(a) ||',
    replace: 'a !== b ? 0 : hostRank(b) ||',
    fails: [`${specific} > prefers the longer path, whatever the order of the rules (rule 8)`],
  },
  {
    name: 'the-shorter-path-wins',
    find: 'b.path.length - a.path.length',
    replace: 'a.path.length - b.path.length',
    fails: [`${specific} > prefers the longer path, whatever the order of the rules (rule 8)`],
  },
  {
    name: 'the-path-counts-more-than-the-host',
    find: 'hostRank(b) - hostRank(a) ||\n        pathRank(b) - pathRank(a) ||\n        b.path.length - a.path.length ||',
    replace:
      'pathRank(b) - pathRank(a) ||\n        b.path.length - a.path.length ||\n        hostRank(b) - hostRank(a) ||',
    fails: [`${specific} > ranks the host above the path (rule 8)`],
  },
  {
    name: 'exact-is-no-better-than-prefix',
    find: 'pathRank(b) - pathRank(a) ||',
    replace: '',
    fails: [`${specific} > prefers Exact to Prefix for the same path (rule 8)`],
  },
  {
    name: 'the-length-counts-more-than-exact',
    find: 'pathRank(b) - pathRank(a) ||\n        b.path.length - a.path.length ||',
    replace: 'b.path.length - a.path.length ||\n        pathRank(b) - pathRank(a) ||',
    fails: [`${specific} > ranks Exact above path length (rule 8)`],
  },
  {
    name: 'the-longer-host-wins',
    find: 'hostRank(b) - hostRank(a) ||',
    replace: 'b.host.length - a.host.length ||',
    fails: [`${specific} > prefers an exact host, even a short one (rule 8)`],
  },
  {
    name: 'prefix-is-better-than-the-rest',
    find: "return pathType === 'Exact' ? 1 : 0;",
    replace: "return ['Prefix', 'Exact'].indexOf(pathType);",
    fails: [`${specific} > compares only the length for all other path types (rule 8)`],
  },
  {
    name: 'a-star-is-as-good-as-no-host',
    find: "return host.startsWith('*.') ? 1 : 2;",
    replace: "return host.startsWith('*.') ? 0 : 2;",
    fails: [
      `${specific} > prefers an exact host to a wildcard, and a wildcard to an empty host (rule 8)`,
    ],
  },
  {
    name: 'the-younger-ingress-wins',
    find: 'byAge(a.ingress, b.ingress)',
    replace: 'byAge(b.ingress, a.ingress)',
    fails: [`${specific} > breaks a tie in favor of the older Ingress (rule 9)`],
  },
  {
    name: 'the-name-decides-and-not-the-age',
    find: 'byAge(a.ingress, b.ingress)',
    replace: 'keyOf(a.ingress).localeCompare(keyOf(b.ingress))',
    fails: [`${specific} > breaks a tie in favor of the older Ingress (rule 9)`],
  },
  {
    name: 'compares-only-the-time',
    find: 'byAge(a.ingress, b.ingress)',
    replace:
      "Date.parse(a.ingress.metadata?.creationTimestamp ?? '') - Date.parse(b.ingress.metadata?.creationTimestamp ?? '')",
    fails: [
      `${specific} > breaks a tie by name if both Ingresses were created in the same second (rule 9)`,
    ],
  },
  {
    name: 'sorts-the-rules-in-place',
    find: '  const [first] = rules\n',
    replace:
      '  (rules as Rule[]).sort((a, b) => hostRank(b) - hostRank(a));\n  const [first] = rules\n',
    fails: [`${specific} > doesn't modify the array of rules`],
  },
  {
    name: 'every-class-is-its-own',
    find: 'return found?.spec?.controller === controllerName;',
    replace: 'return found !== undefined;',
    fails: ['Your Ingresses > accepts an Ingress only if its class names your router (rule 10)'],
  },
  {
    name: 'knows-only-one-class',
    find: 'const found = classes.find(({ metadata }) => metadata?.name === spec?.ingressClassName);\n  return found?.spec?.controller === controllerName;',
    replace:
      'const found = classes.find((each) => each.spec?.controller === controllerName);\n  return found !== undefined && found.metadata?.name === spec?.ingressClassName;',
    fails: ['Your Ingresses > allows several classes to name your router (rule 10)'],
  },
  {
    name: 'takes-ingresses-without-a-class',
    find: 'return found?.spec?.controller === controllerName;',
    replace: 'return !spec?.ingressClassName || found?.spec?.controller === controllerName;',
    fails: ['Your Ingresses > ignores an Ingress that names no class (rule 10)'],
  },
  {
    name: 'takes-ingresses-whose-class-is-missing',
    find: 'return found?.spec?.controller === controllerName;',
    replace: 'return (found?.spec?.controller ?? controllerName) === controllerName;',
    fails: ['Your Ingresses > ignores an Ingress whose class is missing (rule 10)'],
  },
  {
    name: 'reads-the-ingresses-of-all-routers',
    find: 'objects.ingresses.filter((ingress) => isOwn(ingress, objects.classes))',
    replace: 'objects.ingresses',
    fails: [`${service} > ignores the Ingresses of other routers (rule 11)`],
  },
  {
    name: 'forgets-the-default-backend',
    find: ' ?? findDefault(own)',
    replace: '',
    fails: [`${service} > uses the default backend when no rule matches (rule 12)`],
  },
  {
    name: 'the-first-default-backend-wins',
    find: 'of own.toSorted(byAge)',
    replace: 'of own',
    fails: [`${service} > uses the default backend of your oldest Ingress that has one (rule 12)`],
  },
  {
    name: 'sorts-the-ingresses-in-place',
    find: 'const own = objects.ingresses.filter(',
    replace: 'const own = (objects.ingresses as Ingress[]).sort(byAge).filter(',
    fails: [`${service} > doesn't modify the objects`],
  },
  {
    name: 'looks-for-the-service-in-all-namespaces',
    find: 'keyOf(each) === key',
    replace: 'each.metadata?.name === name',
    fails: [`${service} > looks for the Service in the Ingress's namespace (rule 13)`],
  },
  {
    name: 'does-not-look-for-names-of-ports',
    find: 'port?.name ? each.name === port.name : each.port === port?.number',
    replace: 'each.port === port?.number',
    fails: [`${service} > finds a port by number or by name (rule 14)`],
  },
  {
    name: 'no-name-is-the-same-name',
    find: 'port?.name ? each.name === port.name : each.port === port?.number',
    replace: 'each.name === port?.name || each.port === port?.number',
    fails: [`${service} > handles a Service whose only port has no name (rule 14)`],
  },
  {
    name: 'answers-with-the-port-of-the-pods',
    find: 'port: found?.port }',
    replace: 'port: found?.targetPort as number | undefined }',
    fails: [`${service} > sends a request to the Service of the most specific rule (rule 11)`],
  },
  {
    name: 'believes-the-number-of-the-ingress',
    find: 'port: found?.port }',
    replace: 'port: found?.port ?? port?.number }',
    fails: [`${service} > returns no port number if the Service doesn't have that port (rule 14)`],
  },
  {
    name: 'a-missing-service-is-no-answer',
    find: '  const found = service?.spec',
    replace: '  if (!service) return undefined;\n  const found = service?.spec',
    fails: [`${service} > returns the Service's name even if the Service is missing (rule 14)`],
  },
  {
    name: 'a-star-stands-before-half-a-label',
    find: "return host.replace(/[^.]+/, '*') === ruleHost;",
    replace:
      "const labels = (name: string) => name.split('.').length;\n  return host.endsWith(ruleHost.slice(2)) && labels(host) === labels(ruleHost);",
    fails: ['Hosts > requires everything after the wildcard to be equal (rule 2)'],
  },
  {
    name: 'a-star-stands-for-letters-only',
    find: "host.replace(/[^.]+/, '*')",
    replace: "host.replace(/^[a-z]+/, '*')",
    fails: ['Hosts > matches a wildcard with exactly one label (rule 2)'],
  },
  {
    name: 'a-path-is-a-pattern',
    find: "return `${path}/`.startsWith(rulePath.replace(/\\/?$/, '/'));",
    replace: "return new RegExp(`^${rulePath.replace(/\\/$/, '')}(/|$)`).test(path);",
    fails: ['Paths > allows any characters in a path (rules 5 and 6)'],
  },
  {
    name: 'looks-at-ten-rules',
    find: 'const [first] = rules\n',
    replace: 'const [first] = rules\n    .slice(0, 10)\n',
    fails: [
      'The most specific rule > considers only rules whose host and path both match (rule 7)',
    ],
  },
  {
    name: 'a-router-whose-name-begins-alike-is-this-one',
    find: 'return found?.spec?.controller === controllerName;',
    replace: 'return found?.spec?.controller?.startsWith(controllerName) ?? false;',
    fails: ['Your Ingresses > distinguishes names that share a prefix (rule 10)'],
  },
  {
    name: 'finds-the-port-of-the-pods-too',
    find: 'each.port === port?.number',
    replace: '[each.port, each.targetPort].includes(port?.number)',
    fails: [
      "Routing a request > matches a number against the Service's port, not the Pods' port (rule 14)",
    ],
  },
  {
    name: 'a-long-path-outweighs-the-host',
    find: 'hostRank(b) - hostRank(a) ||\n        pathRank(b) - pathRank(a) ||\n        b.path.length - a.path.length ||',
    replace:
      '1000 * (hostRank(b) - hostRank(a)) + 500 * (pathRank(b) - pathRank(a)) + b.path.length - a.path.length ||',
    fails: [
      'The most specific rule > ranks the host above the path, however long the path is (rule 8)',
    ],
  },
  {
    name: 'takes-the-only-class-for-the-default',
    find: 'const found = classes.find(({ metadata }) => metadata?.name === spec?.ingressClassName);',
    replace:
      'const isOnly = !spec?.ingressClassName && classes.length === 1;\n  const found = classes.find(({ metadata }) => isOnly || metadata?.name === spec?.ingressClassName);',
    fails: ['Your Ingresses > ignores an Ingress that names no class (rule 10)'],
  },
  {
    name: 'prefers-the-default-of-an-ingress-with-this-host',
    find: 'rulesOf), request) ?? findDefault(own)',
    replace:
      'rulesOf), request) ??\n    findDefault(own.filter((each) => rulesOf(each).some(({ host }) => fitsHost(host, request.host)))) ??\n    findDefault(own)',
    fails: ['Routing a request > chooses between default backends by age, not by host (rule 12)'],
  },
  {
    name: 'tells-ingresses-apart-by-name-alone',
    find: 'objects.ingresses.filter(',
    replace: '[...new Map(objects.ingresses.map((i) => [i.metadata?.name, i])).values()].filter(',
    fails: [
      'Routing a request > uses Ingresses with the same name in different namespaces (rule 11)',
    ],
  },
  {
    name: 'leaves-out-an-ingress-that-is-being-deleted',
    find: 'isOwn(ingress, objects.classes))',
    replace: 'isOwn(ingress, objects.classes) && !ingress.metadata?.deletionTimestamp)',
    fails: ['Routing a request > uses an Ingress for as long as it exists (rule 11)'],
  },
  {
    name: 'takes-the-name-of-the-target-port',
    find: 'each.name === port.name',
    replace: 'each.name === port.name || each.targetPort === port.name',
    fails: [
      "Routing a request > matches a name against the Service's port, not the Pods' port (rule 14)",
    ],
  },
  {
    name: 'leaves-out-services-without-an-address',
    find: 'keyOf(each) === key',
    replace: "keyOf(each) === key && each.spec?.clusterIP !== 'None'",
    fails: ['Routing a request > works with any type of Service (rule 14)'],
  },
];
