// The baseline for the cluster's apiserver: an HTTPS server that responds to every request with the
// same body.
import { createServer } from 'node:https';

process.once('message', ({ certificates, body }) => {
  const { server, authority } = certificates;
  const headers = { 'content-type': 'application/json' };
  const options = {
    ...{ cert: server.certificate, key: server.key },
    ...{ ca: authority, requestCert: true },
  };
  const httpsServer = createServer(options, (_, response) =>
    response.writeHead(200, headers).end(body),
  );
  httpsServer.listen(0, '127.0.0.1', () => process.send(httpsServer.address().port));
});
process.once('disconnect', () => process.exit());
