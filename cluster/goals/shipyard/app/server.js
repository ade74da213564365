import { createServer } from 'node:http';

const greeting = 'Hello, world';

createServer((_request, response) => {
  response.end(`${greeting}\n`);
}).listen(8080);

// Kubernetes sends SIGTERM to stop a container, and process 1 only gets the signals it handles.
process.on('SIGTERM', () => process.exit());
