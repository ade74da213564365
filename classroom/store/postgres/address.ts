import { readFileSync } from 'node:fs';
import { ClassInputError } from '../../assignment/class-input-error.ts';

/** Throws ClassInputError for a text that is not the address of a database. */
export function checkAddress(text: string): void {
  if (parseAddress(text)) return;
  throw new ClassInputError(
    `${JSON.stringify(hidePassword(text))} isn't a PostgreSQL connection URL.`,
    'Use this format: postgres://USER@HOST:PORT/DATABASE. In a password, write @ as %40, / as %2F, # as %23 and ? as %3F.',
  );
}

/** An address that can be shown, and kept in files that others may read. */
export function hidePassword(text: string): string {
  const address = parseAddress(text);
  // Of what is no address, rather too much than a part of the password.
  if (!address) return text.replace(/^(\w+:\/\/[^:/]*):.*@/, '$1@');
  address.password = '';
  if (address.searchParams.has('password')) address.searchParams.set('password', '');
  return address.href;
}

/** What the driver is told: the address, and the settings of each connection. */
export function readSettings(text: string, schema?: string) {
  const address = text.trim();
  const own = new URL(address).searchParams.get('options');
  const searched = schema && `-c search_path=${schema}`;
  const { sslmode, sslrootcert } = Object.fromEntries(new URL(address).searchParams);
  if (sslmode === 'verify-ca') {
    const plain = new URL(address);
    for (const name of ['sslmode', 'sslrootcert', 'options']) plain.searchParams.delete(name);
    return {
      connectionString: plain.href,
      ssl: {
        ...(sslrootcert && { ca: readFileSync(sslrootcert, 'utf8') }),
        // Its authority must be known, and its name can be any.
        checkServerIdentity: () => undefined,
      },
      options: [own, searched].filter(Boolean).join(' '),
    };
  }
  return {
    connectionString: address
      // Else it would take the place of ours.
      .replace(/([?&])options=[^&]*/, '$1')
      // The driver takes them all for this one, and warns of it.
      .replace(/([?&]sslmode=)(?:prefer|require)(?=&|$)/, '$1verify-full'),
    options: [own, searched].filter(Boolean).join(' '),
  };
}

function parseAddress(text: string): URL | undefined {
  if (!URL.canParse(text)) return undefined;
  const address = new URL(text);
  const { protocol, pathname, hash } = address;
  // An @ behind the host belongs to a password with a / in it.
  const isWhole = pathname.length > 1 && !pathname.includes('@') && !hash;
  const isReadable = isText(address.username + address.password);
  return /^postgres(?:ql)?:$/.test(protocol) && isWhole && isReadable ? address : undefined;
}

/** Whether what is written with % is text. A % that begins no code is meant as it stands. */
function isText(encoded: string): boolean {
  try {
    decodeURIComponent(encoded.replace(/%(?![\da-f]{2})/gi, '%25'));
    return true;
  } catch {
    return false;
  }
}
