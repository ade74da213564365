import { describe, expect, it } from 'vitest';
import { fullName } from '#exercise/kubelet/image-store';

const cases: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'adds a registry, library/ and a tag to a short name (rules 1 to 3)': {
    nginx: 'docker.io/library/nginx:latest',
    redis: 'docker.io/library/redis:latest',
  },
  'finds no registry in a name without a slash, whatever it looks like (rule 1)': {
    'nginx:1.27': 'docker.io/library/nginx:1.27',
    'my.app': 'docker.io/library/my.app:latest',
    'localhost:5000': 'docker.io/library/localhost:5000',
    localhost: 'docker.io/library/localhost:latest',
  },
  'treats a first part with a dot or port, or localhost, as the registry (rule 1)': {
    'quay.io/team/shop:2': 'quay.io/team/shop:2',
    'hub:5000/team/shop:2': 'hub:5000/team/shop:2',
    'localhost/team/shop:2': 'localhost/team/shop:2',
    '10.0.0.7:5000/a/b/c:V2_rc-1': '10.0.0.7:5000/a/b/c:V2_rc-1',
  },
  'treats any other first part as part of the path (rules 1 and 2)': {
    'team/shop:2.1': 'docker.io/team/shop:2.1',
    'team/my.tools/shop:2': 'docker.io/team/my.tools/shop:2',
    'localhost2/shop:2': 'docker.io/localhost2/shop:2',
    'my-localhost/shop:2': 'docker.io/my-localhost/shop:2',
    'library/nginx:2': 'docker.io/library/nginx:2',
  },
  'adds library/ only on docker.io, even when docker.io is spelled out (rule 2)': {
    'quay.io/shop:2': 'quay.io/shop:2',
    'docker.io/nginx:2': 'docker.io/library/nginx:2',
    'docker.io/team/shop:2': 'docker.io/team/shop:2',
    'docker.io/library/nginx:2': 'docker.io/library/nginx:2',
    'docker.io.example/shop:2': 'docker.io.example/shop:2',
    'my-docker.io/shop:2': 'my-docker.io/shop:2',
    'localhost/shop:2': 'localhost/shop:2',
  },
  "doesn't mistake a port for a tag (rules 1 and 3)": {
    'hub:5000/shop': 'hub:5000/shop:latest',
    'localhost:5000/team/shop': 'localhost:5000/team/shop:latest',
  },
  'drops the tag from a name with a digest (rule 3)': {
    'nginx@sha256:a1': 'docker.io/library/nginx@sha256:a1',
    'nginx:1.27@sha256:a1': 'docker.io/library/nginx@sha256:a1',
    'hub:5000/shop@sha256:a1': 'hub:5000/shop@sha256:a1',
    'hub:5000/shop:2@sha512:b2': 'hub:5000/shop@sha512:b2',
  },
};

/** Tests `fullName`, which expands an image name to its canonical form. */
export function testNames(): void {
  describe('Names', () => {
    for (const [title, names] of Object.entries(cases))
      it(title, () => {
        for (const [image, full] of Object.entries(names)) {
          const actual = fullName(image);
          expect(actual, citeRule(String(actual), full)).toBe(full);
        }
      });
  });
}

/** Names the rule if only one part of the name is wrong. Otherwise, the test's rules apply. */
function citeRule(actual: string, expected: string): string | undefined {
  const differsOnlyIn = (part: RegExp) => actual.replace(part, '') === expected.replace(part, '');
  if (differsOnlyIn(/library\//g))
    return `Rule 2: Only the \`library/\` prefix is wrong. The registry here is \`${expected.split('/')[0]}\``;
  if (differsOnlyIn(/[:@][^/]*$/)) return 'Rule 3: Only the tag or digest at the end is wrong';
  return undefined;
}
