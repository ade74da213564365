import { dns1035Label, type TextFormat } from './text-formats.ts';

/** The format of a kind, such as `ConfigMap`. */
export const kindName: TextFormat = (text) => {
  const problems = dns1035Label(text.toLowerCase());
  const message = `may have mixed case, but should otherwise match: ${problems.join(',')}`;
  return problems.length > 0 ? [message] : [];
};
