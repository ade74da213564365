import { type IncomingMessage, type ServerResponse, request as sendRequest } from 'node:http';
import type { Duplex } from 'node:stream';
import { getForwardedHeaders, parseRequestTarget, toHeaderPairs } from './parse-request.ts';

/**
 * Forwards a request over a connection to a Pod and streams the response back. Calls `onNoResponse`
 * if the Pod doesn't respond.
 */
export function forwardRequest(
  request: IncomingMessage,
  response: ServerResponse,
  stream: Duplex,
  onNoResponse: () => void,
): void {
  const podRequest = sendRequest({
    method: request.method ?? 'GET',
    path: parseRequestTarget(request).path,
    setHost: false,
    headers: [...getForwardedHeaders(request), 'Connection', 'close'],
    createConnection: () => stream,
  });
  podRequest.on('response', (podResponse) => {
    // Node would throw if we forwarded this status.
    if (podResponse.statusCode! < 200) podRequest.destroy();
    else forwardResponse(podResponse, response);
  });
  podRequest.on('error', () => {
    if (response.headersSent) response.destroy();
  });
  // This can happen without an error, such as when the Pod switches to a protocol that the client
  // didn't request.
  podRequest.once('close', () => {
    if (!response.headersSent) onNoResponse();
  });
  response.once('close', () => podRequest.destroy());
  request.pipe(podRequest);
}

function forwardResponse(podResponse: IncomingMessage, response: ServerResponse): void {
  const headers = toHeaderPairs(podResponse.rawHeaders).filter(
    ([name]) => !/^(?:connection|keep-alive|trailer)$/i.test(name),
  );
  response.writeHead(podResponse.statusCode!, headers.flat());
  response.flushHeaders();
  podResponse.pipe(response);
  // A truncated response must not look complete.
  podResponse.once('aborted', () => response.destroy());
}
