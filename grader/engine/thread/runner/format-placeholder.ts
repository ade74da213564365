import { chai } from '@vitest/expect';

/** Formats one argument for a printf-style placeholder such as `%s` in a test title. */
export function formatPlaceholder(placeholder: string, item: unknown): string {
  switch (placeholder) {
    case '%s':
      return formatString(item);
    case '%d':
      return formatNumber(item, typeof item === 'symbol' ? () => Number.NaN : Number);
    case '%i':
      return formatNumber(item, (value) => Number.parseInt(String(value), 10));
    case '%f':
      return String(Number.parseFloat(String(item)));
    case '%j':
      return formatJson(item);
    case '%c':
      return '';
    case '%%':
      // vitest consumes an argument for `%%` too, and prints it after the percent sign.
      return `% ${typeof item === 'object' && item !== null ? inspect(item) : String(item)}`;
    default:
      return inspect(item);
  }
}

/** Formats a value, truncated to about 40 characters. */
export function inspectBriefly(value: unknown): string {
  // chai's types wrongly declare that this returns void.
  return chai.util.objDisplay(value as object) as unknown as string;
}

function inspect(value: unknown): string {
  const { truncateThreshold } = chai.config;
  chai.config.truncateThreshold = 0;
  try {
    return chai.util.inspect(value);
  } finally {
    chai.config.truncateThreshold = truncateThreshold;
  }
}

function formatString(item: unknown): string {
  if (typeof item === 'bigint') return `${item}n`;
  if (Object.is(item, -0)) return '-0';
  if (typeof item !== 'object' || item === null) return String(item);
  // An object with a null prototype has no toString.
  const hasCustomToString = (item.toString ?? defaultToString) !== defaultToString;
  return hasCustomToString ? item.toString() : inspect(item);
}

const defaultToString = Object.prototype.toString;

function formatNumber(item: unknown, parse: (item: unknown) => number): string {
  return typeof item === 'bigint' ? `${item}n` : String(parse(item));
}

function formatJson(item: unknown): string {
  try {
    return String(JSON.stringify(item));
  } catch (error) {
    if (/circular|cyclic/.test((error as Error).message)) return '[Circular]';
    throw error;
  }
}
