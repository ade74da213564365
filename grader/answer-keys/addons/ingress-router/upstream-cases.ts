/** A set of upstream Ingresses, and the Service that each request should reach (or `none`). */
export interface UpstreamCases {
  /** The upstream repository, file and test. */
  readonly origin: string;
  /** Rules by Ingress name, oldest first, in the line format of `ingress` in objects.ts. */
  readonly ingresses: Readonly<Record<string, readonly string[]>>;
  readonly requests: Readonly<Record<string, string>>;
}

const docs = 'kubernetes/website concepts/services-networking/ingress.md';
const conformance = 'kubernetes-sigs/ingress-controller-conformance features';
const nginx = 'kubernetes/ingress-nginx test/e2e/ingress';
const gateway = 'kubernetes-sigs/gateway-api conformance/tests';

/** Cases from the Kubernetes documentation and the tests of real routers. */
export const upstreamCases: readonly UpstreamCases[] = [
  {
    origin: `${docs}, Examples: Exact`,
    ingresses: { paths: ['Exact one/foo foo:80', 'Exact two/foo/ foo:80'] },
    requests: { 'one/foo': 'foo', 'one/bar': 'none', 'one/foo/': 'none', 'two/foo': 'none' },
  },
  {
    origin: `${docs}, Examples: Prefix with one path`,
    ingresses: {
      paths: [
        'Prefix root/ all:80',
        'Prefix plain/foo foo:80',
        'Prefix slash/foo/ foo:80',
        'Prefix part/aaa/bb bb:80',
        'Prefix deep/aaa/bbb bbb:80',
        'Prefix deep-slash/aaa/bbb/ bbb:80',
        'Prefix aaa/aaa aaa:80',
      ],
    },
    requests: {
      ...{ 'root/': 'all', 'root/any/path': 'all' },
      ...{ 'plain/foo': 'foo', 'plain/foo/': 'foo', 'slash/foo': 'foo', 'slash/foo/': 'foo' },
      ...{ 'part/aaa/bbb': 'none', 'deep/aaa/bbb': 'bbb', 'deep-slash/aaa/bbb': 'bbb' },
      ...{ 'deep/aaa/bbb/': 'bbb', 'deep/aaa/bbb/ccc': 'bbb', 'deep/aaa/bbbxyz': 'none' },
      'aaa/ccc': 'none',
    },
  },
  {
    origin: `${docs}, Examples: several paths`,
    ingresses: {
      paths: [
        ...['Prefix two/ root:80', 'Prefix two/aaa aaa:80'],
        ...['Prefix three/ root:80', 'Prefix three/aaa aaa:80', 'Prefix three/aaa/bbb bbb:80'],
        ...['Prefix mixed/foo prefix:80', 'Exact mixed/foo exact:80'],
        'default fallback:80',
      ],
    },
    requests: {
      ...{ 'two/aaa/ccc': 'aaa', 'three/aaa/bbb': 'bbb', 'three/ccc': 'root' },
      ...{ 'mixed/foo': 'exact', 'mixed/ccc': 'fallback' },
    },
  },
  {
    origin: `${docs}, Hostname wildcards`,
    ingresses: { hosts: ['Prefix *.foo.com/ star:80'] },
    requests: { 'bar.foo.com/': 'star', 'baz.bar.foo.com/': 'none', 'foo.com/': 'none' },
  },
  {
    origin: `${conformance}/path_rules.feature`,
    ingresses: {
      'path-rules': [
        'Exact exact-path-rules/foo foo-exact:8080',
        'Prefix prefix-path-rules/foo foo-prefix:8080',
        'Prefix prefix-path-rules/aaa/bbb aaa-slash-bbb-prefix:8080',
        'Prefix prefix-path-rules/aaa aaa-prefix:8080',
        'Prefix mixed-path-rules/foo foo-prefix:8080',
        'Exact mixed-path-rules/foo foo-exact:8080',
        'Prefix trailing-slash-path-rules/aaa/bbb/ aaa-slash-bbb-slash-prefix:8080',
        'Exact trailing-slash-path-rules/foo/ foo-slash-exact:8080',
      ],
    },
    requests: {
      'exact-path-rules/foo': 'foo-exact',
      'exact-path-rules/foo/': 'none',
      'exact-path-rules/FOO': 'none',
      'exact-path-rules/bar': 'none',
      'prefix-path-rules/foo': 'foo-prefix',
      'prefix-path-rules/foo/': 'foo-prefix',
      'prefix-path-rules/FOO': 'none',
      'prefix-path-rules/aaa/bbb': 'aaa-slash-bbb-prefix',
      'prefix-path-rules/aaa/bbb/ccc': 'aaa-slash-bbb-prefix',
      'prefix-path-rules/aaa/ccc': 'aaa-prefix',
      'prefix-path-rules/aaaccc': 'none',
      'mixed-path-rules/foo': 'foo-exact',
      'trailing-slash-path-rules/aaa/bbb': 'aaa-slash-bbb-slash-prefix',
      'trailing-slash-path-rules/aaa/bbb/': 'aaa-slash-bbb-slash-prefix',
      'trailing-slash-path-rules/foo': 'none',
    },
  },
  {
    origin: `${conformance}/host_rules.feature`,
    ingresses: {
      'host-rules': [
        'Prefix *.foo.com/ wildcard-foo-com:8080',
        'Prefix foo.bar.com/ foo-bar-com:http',
      ],
    },
    requests: {
      'foo.bar.com/': 'foo-bar-com',
      'subdomain.bar.com/': 'none',
      'bar.foo.com/': 'wildcard-foo-com',
      'baz.bar.foo.com/': 'none',
      'foo.com/': 'none',
    },
  },
  {
    origin: `${conformance}/default_backend.feature`,
    ingresses: { 'default-backend': ['default echo-service:8080'] },
    requests: {
      'my-host/': 'echo-service',
      'my-host/sub-path': 'echo-service',
      'some-host/': 'echo-service',
      '/resource': 'echo-service',
    },
  },
  {
    origin: `${nginx}/pathtype_exact.go`,
    ingresses: {
      exact: ['Exact exact.path/exact exact:80'],
      'exact-suffix': ['Prefix exact.path/exact prefix:80'],
      'duplicated-prefix': ['Prefix exact.path/exact duplicated:80'],
    },
    requests: { 'exact.path/exact': 'exact', 'exact.path/exact/suffix': 'prefix' },
  },
  {
    origin: `${nginx}/pathtype_mixed.go`,
    ingresses: {
      'exact-root': ['Exact mixed.path/ exact-root:80'],
      'prefix-root': ['Prefix mixed.path/ prefix-root:80'],
      'exact-foo': ['Exact mixed.path/foo exact-foo:80'],
      'prefix-foo': ['Prefix mixed.path/foo prefix-foo:80'],
    },
    requests: {
      'mixed.path/': 'exact-root',
      'mixed.path/bar': 'prefix-root',
      'mixed.path/foo': 'exact-foo',
      'mixed.path/foo/bar': 'prefix-foo',
      'mixed.path/foobar': 'prefix-root',
    },
  },
  {
    origin: `${nginx}/pathtype_prefix.go`,
    ingresses: { exact: ['Prefix prefix.path/aaa echo:80'] },
    requests: {
      'prefix.path/aaa': 'echo',
      'prefix.path/aaacccc': 'none',
      'prefix.path/aaa/cccc': 'echo',
      'prefix.path/aaa/': 'echo',
    },
  },
  {
    origin: `${nginx}/multiple_rules.go`,
    ingresses: {
      simh: ['Prefix first.host/ first-service:80', 'Prefix second.host/ second-service:80'],
    },
    requests: { 'first.host/exact': 'first-service', 'second.host/exact': 'second-service' },
  },
  {
    origin: `${nginx}/without_host.go`,
    ingresses: { 'default-host': ['Prefix / echo:80'] },
    requests: { '127.0.0.1:8080/': 'echo' },
  },
  {
    origin: `${gateway}/httproute-exact-path-matching.go`,
    ingresses: {
      'exact-matching': ['Exact /one infra-backend-v1:8080', 'Exact /two infra-backend-v2:8080'],
    },
    requests: {
      '/one': 'infra-backend-v1',
      '/two': 'infra-backend-v2',
      '/': 'none',
      '/one/example': 'none',
      '/two/': 'none',
      '/Two': 'none',
    },
  },
  {
    origin: `${gateway}/httproute-path-match-order.go`,
    ingresses: {
      'path-matching-order': [
        'Exact /match infra-backend-v1:8080',
        'Exact /match/exact infra-backend-v2:8080',
        'Exact /match/exact/one infra-backend-v3:8080',
        'Prefix /match/ infra-backend-v3:8080',
        'Prefix /match/prefix/ infra-backend-v1:8080',
        'Prefix /match/prefix/one infra-backend-v2:8080',
      ],
    },
    requests: {
      '/match/exact/one': 'infra-backend-v3',
      '/match/exact': 'infra-backend-v2',
      '/match': 'infra-backend-v1',
      '/match/prefix/one/any': 'infra-backend-v2',
      '/match/prefix/any': 'infra-backend-v1',
      '/match/any': 'infra-backend-v3',
    },
  },
  {
    // In the Gateway API, a wildcard matches one or more labels, so the cases with two labels are
    // omitted.
    origin: `${gateway}/httproute-hostname-intersection.go`,
    ingresses: {
      'specific-host': ['Prefix very.specific.com/s1 infra-backend-v1:8080'],
      'wildcard-host': ['Prefix *.anotherwildcard.io/s4 infra-backend-v1:8080'],
    },
    requests: {
      'very.specific.com/s1': 'infra-backend-v1',
      'very.specific.com:1234/s1': 'infra-backend-v1',
      'non.matching.com/s1': 'none',
      'very.specific.com/non-matching-prefix': 'none',
      'foo.anotherwildcard.io/s4': 'infra-backend-v1',
      'bar.anotherwildcard.io/s4': 'infra-backend-v1',
      'anotherwildcard.io/s4': 'none',
      'foo.anotherwildcard.io/non-matching-prefix': 'none',
    },
  },
];
