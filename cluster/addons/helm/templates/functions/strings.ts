import { formatTemplateValue, type TemplateFunction } from '../values.ts';
import { sprintf } from './sprintf.ts';

const toText = formatTemplateValue;
const quoteAll = (values: unknown[], quote: (value: string) => string) =>
  values
    .filter((value) => value !== undefined && value !== null)
    .map((value) => quote(toText(value)))
    .join(' ');
const indent = (width: number, value: unknown) => {
  const padding = ' '.repeat(width);
  return padding + toText(value).replaceAll('\n', `\n${padding}`);
};

/** Template functions for strings. */
export const stringFunctions: Readonly<Record<string, TemplateFunction>> = {
  b64dec: (value) => Buffer.from(toText(value), 'base64').toString(),
  b64enc: (value) => Buffer.from(toText(value)).toString('base64'),
  contains: (substring, value) => toText(value).includes(toText(substring)),
  hasPrefix: (prefix, value) => toText(value).startsWith(toText(prefix)),
  hasSuffix: (suffix, value) => toText(value).endsWith(toText(suffix)),
  indent,
  lower: (value) => toText(value).toLowerCase(),
  nindent: (width: number, value: unknown) => `\n${indent(width, value)}`,
  print: (...values) => values.map(toText).join(''),
  printf: (format, ...values) => sprintf(toText(format), values),
  quote: (...values) => quoteAll(values, (value) => JSON.stringify(value)),
  replace: (old, replacement, value) =>
    toText(value).replaceAll(toText(old), () => toText(replacement)),
  squote: (...values) => quoteAll(values, (value) => `'${value}'`),
  toString: (value: unknown) => toText(value),
  trim: (value) => toText(value).trim(),
  trimPrefix: (prefix, value) =>
    toText(value).startsWith(toText(prefix))
      ? toText(value).slice(toText(prefix).length)
      : toText(value),
  trimSuffix: (suffix, value) =>
    toText(value).endsWith(toText(suffix))
      ? toText(value).slice(0, toText(value).length - toText(suffix).length)
      : toText(value),
  trunc: (length: number, value) =>
    length < 0 ? toText(value).slice(length) : toText(value).slice(0, length),
  upper: (value) => toText(value).toUpperCase(),
};
