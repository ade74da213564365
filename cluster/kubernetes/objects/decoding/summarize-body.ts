const most = 30;

/** The beginning of a body, for the text of an error; bytes that are no JSON in hex. Upstream: apiserver pkg/endpoints/handlers/rest.go. */
export function summarizeBody(body: string): string {
  if (body === '') return '<empty>';
  const start = body.slice(0, most);
  const shown = body.startsWith('{') ? start : [...start].map(toHex).join('');
  return shown + (body.length > most ? ' ...' : '');
}

function toHex(character: string): string {
  return character.charCodeAt(0).toString(16).padStart(2, '0');
}
