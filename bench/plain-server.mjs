// The peer of the cluster's apiserver: an HTTPS server that answers every request with the same bytes.
import { createServer } from 'node:https';

process.once('message', ({ certificates, body }) => {
  const { server, authority } = certificates;
  const headers = { 'content-type': 'application/json' };
  const options = {
    ...{ cert: server.certificate, key: server.key },
    ...{ ca: authority, requestCert: true },
  };
  const plain = createServer(options, (_, response) => response.writeHead(200, headers).end(body));
  plain.listen(0, '127.0.0.1', () => process.send(plain.address().port));
});
process.once('disconnect', () => process.exit());
