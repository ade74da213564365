import type { Duplex } from 'node:stream';
import type { PortForwardConnection } from '../../../kubernetes/http/pod-connection.ts';
import type { Machine } from '../../../runtime/machine.ts';
import { SpdyConnection } from '../spdy/connection.ts';
import type { SpdyStream } from '../spdy/stream.ts';

/** The two streams that make up one forwarded connection. */
interface StreamPair {
  data?: SpdyStream;
  error?: SpdyStream;
}

/**
 * Connects each pair of streams that the client opens to a port in the Pod. Upstream: the kubelet's
 * portforward/httpstream.go.
 */
export function forwardPorts(
  { at }: PortForwardConnection,
  machine: Machine,
  transport: Duplex,
): void {
  const pairs = new Map<string, StreamPair>();
  new SpdyConnection(transport, (stream) => {
    const { requestid = '', streamtype, port } = stream.headers;
    const pair = pairs.get(requestid) ?? {};
    pairs.set(requestid, pair);
    pair[streamtype === 'error' ? 'error' : 'data'] = stream;
    if (!pair.data || !pair.error) return;
    pairs.delete(requestid);
    machine.dialPort(at.uid, Number(port)).then(
      (target) => pipeConnection(target, pair as Required<StreamPair>),
      ({ message }) => {
        pair.data?.resume().end();
        pair.error
          ?.resume()
          .end(`error forwarding port ${port} to pod ${at.pod}, uid ${at.uid}: ${message}`);
      },
    );
  });
}

/**
 * Pipes data until the target ends. kubectl waits for the `error` stream to end, and any text on it
 * would close all its connections.
 */
function pipeConnection(target: Duplex, { data, error }: Required<StreamPair>): void {
  if (data.destroyed) {
    target.destroy();
    return;
  }
  const end = () => {
    data.end();
    error.end();
  };
  error.resume();
  data.pipe(target).pipe(data);
  data.once('close', () => target.destroy());
  target.on('error', end).once('end', end);
  target.once('close', () => {
    end();
    data.resume();
  });
}
