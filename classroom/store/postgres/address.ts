import { readFileSync } from 'node:fs';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';

/** Throws ClassInputError unless `text` is a PostgreSQL connection URL. */
export function validateAddress(text: string): void {
  if (parseAddress(text)) return;
  throw new ClassInputError(
    `${JSON.stringify(redactPassword(text))} isn't a PostgreSQL connection URL.`,
    'Use this format: postgres://USER@HOST:PORT/DATABASE. In a password, write @ as %40, / as %2F, # as %23 and ? as %3F.',
  );
}

/**
 * Removes the password from a URL, so that it can be shown or saved in files that others can read.
 */
export function redactPassword(text: string): string {
  const address = parseAddress(text);
  // If it isn't a valid URL, remove too much rather than leak part of the password.
  if (!address) return text.replace(/^(\w+:\/\/[^:/]*):.*@/, '$1@');
  address.password = '';
  if (address.searchParams.has('password')) address.searchParams.set('password', '');
  return address.href;
}

/** Converts a connection URL into options for the `pg` driver. */
export function toDriverOptions(text: string, schema?: string) {
  const address = text.trim();
  const urlOptions = new URL(address).searchParams.get('options');
  const searchPathOption = schema && `-c search_path=${schema}`;
  const { sslmode, sslrootcert } = Object.fromEntries(new URL(address).searchParams);
  if (sslmode === 'verify-ca') {
    const stripped = new URL(address);
    for (const name of ['sslmode', 'sslrootcert', 'options']) stripped.searchParams.delete(name);
    return {
      connectionString: stripped.href,
      ssl: {
        ...(sslrootcert && { ca: readFileSync(sslrootcert, 'utf8') }),
        // `verify-ca` requires a trusted CA but accepts any host name.
        checkServerIdentity: () => undefined,
      },
      options: [urlOptions, searchPathOption].filter(Boolean).join(' '),
    };
  }
  return {
    connectionString: address
      // The URL's `options` would replace ours.
      .replace(/([?&])options=[^&]*/, '$1')
      // The driver treats these modes as `verify-full` anyway, but prints a warning.
      .replace(/([?&]sslmode=)(?:prefer|require)(?=&|$)/, '$1verify-full'),
    options: [urlOptions, searchPathOption].filter(Boolean).join(' '),
  };
}

function parseAddress(text: string): URL | undefined {
  if (!URL.canParse(text)) return undefined;
  const address = new URL(text);
  const { protocol, pathname, hash } = address;
  // An @ after the host means that the password contains an unescaped /.
  const isWellFormed = pathname.length > 1 && !pathname.includes('@') && !hash;
  const isReadable = isDecodable(address.username + address.password);
  return /^postgres(?:ql)?:$/.test(protocol) && isWellFormed && isReadable ? address : undefined;
}

/**
 * Checks that percent-encoded text decodes. A % that doesn't start an escape is taken literally.
 */
function isDecodable(encoded: string): boolean {
  try {
    decodeURIComponent(encoded.replace(/%(?![\da-f]{2})/gi, '%25'));
    return true;
  } catch {
    return false;
  }
}
