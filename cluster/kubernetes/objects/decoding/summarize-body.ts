const maxBytes = 30;

/**
 * Returns the start of a body for an error message, in hex unless it looks like JSON.
 * Upstream: apiserver pkg/endpoints/handlers/rest.go.
 */
export function summarizeBody(body: string): string {
  if (body === '') return '<empty>';
  const start = body.slice(0, maxBytes);
  const shown = body.startsWith('{') ? start : [...start].map(toHex).join('');
  return shown + (body.length > maxBytes ? ' ...' : '');
}

function toHex(character: string): string {
  return character.charCodeAt(0).toString(16).padStart(2, '0');
}
