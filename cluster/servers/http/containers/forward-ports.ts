import type { Duplex } from 'node:stream';
import type { PortForwardConnection } from '../../../kubernetes/http/pod-connection.ts';
import type { Machine } from '../../../runtime/machine.ts';
import { SpdyConnection } from '../spdy/connection.ts';
import type { SpdyStream } from '../spdy/stream.ts';

/** The two streams that stand for one connection with a port. */
interface Pair {
  data?: SpdyStream;
  error?: SpdyStream;
}

/** Connects each pair of streams that the client opens with a port of the Pod. Upstream: the kubelet's portforward/httpstream.go. */
export function forwardPorts(
  { at }: PortForwardConnection,
  machine: Machine,
  carrier: Duplex,
): void {
  const pairs = new Map<string, Pair>();
  new SpdyConnection(carrier, (stream) => {
    const { requestid = '', streamtype, port } = stream.headers;
    const pair = pairs.get(requestid) ?? {};
    pairs.set(requestid, pair);
    pair[streamtype === 'error' ? 'error' : 'data'] = stream;
    if (!pair.data || !pair.error) return;
    pairs.delete(requestid);
    machine.dialPort(at.uid, Number(port)).then(
      (target) => join(target, pair as Required<Pair>),
      ({ message }) => {
        pair.data?.resume().end();
        pair.error
          ?.resume()
          .end(`error forwarding port ${port} to pod ${at.pod}, uid ${at.uid}: ${message}`);
      },
    );
  });
}

/** Until the port has said all. kubectl waits for the end of `error`; words on it would end all its connections. */
function join(target: Duplex, { data, error }: Required<Pair>): void {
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
