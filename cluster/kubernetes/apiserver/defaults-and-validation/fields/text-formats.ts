/**
 * What is wrong with names and the like, in the words of the real server; nothing if the list is empty.
 * Upstream: apimachinery pkg/util/validation/validation.go.
 */
export type TextFormat = (text: string) => readonly string[];

const label = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';
const subdomain = `${label}(\\.${label})*`;
const letterLabel = '[a-z]([-a-z0-9]*[a-z0-9])?';
const qualified = '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]';
const key = '[-._a-zA-Z0-9]+';

const alphanumeric = "must consist of alphanumeric characters, '-', '_' or '.'";
const ends = 'must start and end with an alphanumeric character';
const qualifiedWords = describeFormat(`${alphanumeric}, and ${ends}`, qualified, [
  'MyName',
  'my.name',
  '123-abc',
]);

/** `web-1`: names of namespaces and containers. */
export const dnsLabel: TextFormat = (text) => {
  if (text.includes('.') && matches(text, subdomain))
    return [...tooLong(text, 63), 'must not contain dots'];
  const words = `a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and ${ends}`;
  return [...tooLong(text, 63), ...unlike(text, label, words, ['my-name', '123-abc'])];
};

/** `web.example.com`: names of most objects. */
export const dnsSubdomain: TextFormat = (text) => {
  const words = `a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and ${ends}`;
  return [...tooLong(text, 253), ...unlike(text, subdomain, words, ['example.com'])];
};

/** `web`, not `1-web`: names of Services. */
export const letterDnsLabel: TextFormat = (text) => {
  const words =
    "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character";
  return [...tooLong(text, 63), ...unlike(text, letterLabel, words, ['my-name', 'abc-123'])];
};

/** Names that may have capitals and colons: `system:node`. */
export const pathSegment: TextFormat = (text) => {
  if (text === '.' || text === '..') return [`may not be '${text}'`];
  return ['/', '%']
    .filter((each) => text.includes(each))
    .map((each) => `may not contain '${each}'`);
};

/** `example.com/tier`: keys of labels and annotations. */
export const qualifiedName: TextFormat = (text) => {
  const parts = text.split('/');
  if (parts.length > 2)
    return [
      `a qualified name ${qualifiedWords} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')`,
    ];
  const name = parts.at(-1)!;
  const prefix = parts.length === 2 ? parts[0]! : 'none';
  return [
    ...(prefix === '' ? ['must be non-empty'] : dnsSubdomain(prefix)).map(
      (why) => `prefix part ${why}`,
    ),
    ...(name === '' ? ['must be non-empty'] : tooLong(name, 63)).map((why) => `name part ${why}`),
    ...(matches(name, qualified) ? [] : [`name part ${qualifiedWords}`]),
  ];
};

/** Values of labels, which can be empty. */
export const labelValue: TextFormat = (text) => {
  const words = `a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and ${ends}`;
  const examples = ['MyValue', 'my_value', '12345'];
  return [...tooLong(text, 63), ...unlike(text, `(${qualified})?`, words, examples)];
};

/** `http`: names of a container's ports. */
export const portName: TextFormat = (text) => [
  ...tooLong(text, 15),
  ...(/^[-a-z0-9]+$/.test(text)
    ? []
    : ['must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)']),
  ...(/[a-z]/.test(text) ? [] : ['must contain at least one letter (a-z)']),
  ...(text.includes('--') ? ['must not contain consecutive hyphens'] : []),
  ...(/^-|-$/.test(text) ? ['must not begin or end with a hyphen'] : []),
];

/** Names of environment variables. In 1.32 nearly every printable character will do. */
export const variableName: TextFormat = (text) => {
  if (/^[ -<>-~]+$/.test(text)) return [];
  return [
    "a valid environment variable name must consist only of printable ASCII characters other than '='",
  ];
};

/** `app.properties`: keys of ConfigMaps and Secrets. */
export const dataKey: TextFormat = (text) => {
  const words = "a valid config key must consist of alphanumeric characters, '-', '_' or '.'";
  const examples = ['key.name', 'KEY_NAME', 'key-name'];
  const found = [...tooLong(text, 253), ...unlike(text, key, words, examples)];
  if (text === '.' || text === '..') return [...found, `must not be '${text}'`];
  return text.startsWith('..') ? [...found, "must not start with '..'"] : found;
};

const compiled = new Map<string, RegExp>();

function matches(text: string, pattern: string): boolean {
  const known = compiled.get(pattern) ?? new RegExp(`^${pattern}$`);
  compiled.set(pattern, known);
  return known.test(text);
}

function tooLong(text: string, most: number): string[] {
  return text.length > most ? [`must be no more than ${most} characters`] : [];
}

function unlike(text: string, pattern: string, words: string, examples: readonly string[]) {
  return matches(text, pattern) ? [] : [describeFormat(words, pattern, examples)];
}

function describeFormat(words: string, pattern: string, examples: readonly string[]): string {
  const shown = examples.map((example) => `'${example}', `).join(' or ');
  return `${words} (e.g. ${shown}regex used for validation is '${pattern}')`;
}
