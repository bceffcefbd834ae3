import { createGrpcWebTransport } from '@connectrpc/connect-web';
import { render } from 'preact';
import { App } from './app.tsx';
import { createSimulationClient } from './calls/client.ts';
import { takeTokenFromLink } from './calls/token.ts';
import { setLayoutWorker } from './graph/layout/start-worker.ts';
import { showStoredTheme } from './theme.tsx';
import './shell/shell.css';

showStoredTheme();
takeTokenFromLink();
addEventListener('hashchange', takeTokenFromLink);
setLayoutWorker(
  () => new Worker(new URL('./graph/layout/layout.worker.ts', import.meta.url), { type: 'module' }),
);
const client = createSimulationClient(
  createGrpcWebTransport({ baseUrl: new URL('.', location.href).href }),
);
render(
  <App client={client} loadQuestions={() => import('./views/ask/index.tsx')} />,
  document.getElementById('app')!,
);
