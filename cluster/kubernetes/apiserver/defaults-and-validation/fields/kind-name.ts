import { letterDnsLabel, type TextFormat } from './text-formats.ts';

/** `ConfigMap`: names of kinds. */
export const kindName: TextFormat = (text) => {
  const wrong = letterDnsLabel(text.toLowerCase());
  const words = `may have mixed case, but should otherwise match: ${wrong.join(',')}`;
  return wrong.length > 0 ? [words] : [];
};
