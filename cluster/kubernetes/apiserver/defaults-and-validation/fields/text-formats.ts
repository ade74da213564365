/**
 * Checks a string's format and returns the problems in the real apiserver's wording. An empty array
 * means it's valid.
 * Upstream: apimachinery pkg/util/validation/validation.go.
 */
export type TextFormat = (text: string) => readonly string[];

const labelPattern = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';
const subdomainPattern = `${labelPattern}(\\.${labelPattern})*`;
const dns1035Pattern = '[a-z]([-a-z0-9]*[a-z0-9])?';
const qualifiedPattern = '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]';
const keyPattern = '[-._a-zA-Z0-9]+';

const charsetMessage = "must consist of alphanumeric characters, '-', '_' or '.'";
const endsMessage = 'must start and end with an alphanumeric character';
const qualifiedMessage = describeFormat(`${charsetMessage}, and ${endsMessage}`, qualifiedPattern, [
  'MyName',
  'my.name',
  '123-abc',
]);

/** An RFC 1123 label such as `web-1`, used for namespace and container names. */
export const dnsLabel: TextFormat = (text) => {
  if (text.includes('.') && matches(text, subdomainPattern))
    return [...checkMaxLength(text, 63), 'must not contain dots'];
  const message = `a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and ${endsMessage}`;
  return [
    ...checkMaxLength(text, 63),
    ...checkPattern(text, labelPattern, message, ['my-name', '123-abc']),
  ];
};

/** An RFC 1123 subdomain such as `web.example.com`, used for most object names. */
export const dnsSubdomain: TextFormat = (text) => {
  const message = `a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and ${endsMessage}`;
  return [
    ...checkMaxLength(text, 253),
    ...checkPattern(text, subdomainPattern, message, ['example.com']),
  ];
};

/** A DNS search domain, which may also contain underscores, as in `_tcp.example.com`. */
export const searchDomain: TextFormat = (text) => {
  const label = '_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?';
  const message = `a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_', '-' or '.', and ${endsMessage}`;
  return [
    ...checkMaxLength(text, 253),
    ...checkPattern(text, `${label}(\\.${label})*`, message, ['example.com']),
  ];
};

/**
 * An RFC 1035 label, which must start with a letter (`web`, but not `1-web`). Used for Service
 * names.
 */
export const dns1035Label: TextFormat = (text) => {
  const message =
    "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character";
  return [
    ...checkMaxLength(text, 63),
    ...checkPattern(text, dns1035Pattern, message, ['my-name', 'abc-123']),
  ];
};

/**
 * A name that's safe as a URL path segment. It may contain uppercase letters and colons, as in
 * `system:node`.
 */
export const pathSegment: TextFormat = (text) => {
  if (text === '.' || text === '..') return [`may not be '${text}'`];
  return ['/', '%']
    .filter((each) => text.includes(each))
    .map((each) => `may not contain '${each}'`);
};

/** A label or annotation key, such as `example.com/tier`. */
export const qualifiedName: TextFormat = (text) => {
  const parts = text.split('/');
  if (parts.length > 2)
    return [
      `a qualified name ${qualifiedMessage} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')`,
    ];
  const name = parts.at(-1)!;
  const prefix = parts.length === 2 ? parts[0]! : 'none';
  return [
    ...(prefix === '' ? ['must be non-empty'] : dnsSubdomain(prefix)).map(
      (problem) => `prefix part ${problem}`,
    ),
    ...(name === '' ? ['must be non-empty'] : checkMaxLength(name, 63)).map(
      (problem) => `name part ${problem}`,
    ),
    ...(matches(name, qualifiedPattern) ? [] : [`name part ${qualifiedMessage}`]),
  ];
};

/** A label value, which may be empty. */
export const labelValue: TextFormat = (text) => {
  const message = `a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and ${endsMessage}`;
  const examples = ['MyValue', 'my_value', '12345'];
  return [
    ...checkMaxLength(text, 63),
    ...checkPattern(text, `(${qualifiedPattern})?`, message, examples),
  ];
};

/** A container port name, such as `http`. */
export const portName: TextFormat = (text) => [
  ...checkMaxLength(text, 15),
  ...(/^[-a-z0-9]+$/.test(text)
    ? []
    : ['must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)']),
  ...(/[a-z]/.test(text) ? [] : ['must contain at least one letter (a-z)']),
  ...(text.includes('--') ? ['must not contain consecutive hyphens'] : []),
  ...(/^-|-$/.test(text) ? ['must not begin or end with a hyphen'] : []),
];

/** An environment variable name. Almost any printable character is allowed. */
export const variableName: TextFormat = (text) => {
  if (/^[ -<>-~]+$/.test(text)) return [];
  return [
    "a valid environment variable name must consist only of printable ASCII characters other than '='",
  ];
};

/** A ConfigMap or Secret key, such as `app.properties`. */
export const dataKey: TextFormat = (text) => {
  const message = "a valid config key must consist of alphanumeric characters, '-', '_' or '.'";
  const examples = ['key.name', 'KEY_NAME', 'key-name'];
  const problems = [
    ...checkMaxLength(text, 253),
    ...checkPattern(text, keyPattern, message, examples),
  ];
  if (text === '.' || text === '..') return [...problems, `must not be '${text}'`];
  return text.startsWith('..') ? [...problems, "must not start with '..'"] : problems;
};

const regexCache = new Map<string, RegExp>();

function matches(text: string, pattern: string): boolean {
  const regex = regexCache.get(pattern) ?? new RegExp(`^${pattern}$`);
  regexCache.set(pattern, regex);
  return regex.test(text);
}

function checkMaxLength(text: string, maxLength: number): string[] {
  return text.length > maxLength ? [`must be no more than ${maxLength} characters`] : [];
}

function checkPattern(text: string, pattern: string, message: string, examples: readonly string[]) {
  return matches(text, pattern) ? [] : [describeFormat(message, pattern, examples)];
}

function describeFormat(message: string, pattern: string, examples: readonly string[]): string {
  const exampleList = examples.map((example) => `'${example}', `).join(' or ');
  return `${message} (e.g. ${exampleList}regex used for validation is '${pattern}')`;
}
