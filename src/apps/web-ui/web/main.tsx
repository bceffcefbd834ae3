import { render } from 'preact';
import { App } from './app.tsx';
import { createSimulationClient } from './calls/client.ts';
import { takeTokenFromLink } from './calls/token.ts';
import { createServerTransport } from './calls/transport.ts';
import { setLayoutWorker } from './graph/layout/start-worker.ts';
import { TokenGate } from './shell/token-gate.tsx';
import { showStoredTheme } from './theme.tsx';
import './shell/shell.css';

showStoredTheme();
takeTokenFromLink();
addEventListener('hashchange', takeTokenFromLink);
setLayoutWorker(
  () => new Worker(new URL('./graph/layout/layout.worker.ts', import.meta.url), { type: 'module' }),
);
const client = createSimulationClient(createServerTransport());
render(
  <TokenGate client={client}>
    <App client={client} loadQuestions={() => import('./views/ask/index.tsx')} />
  </TokenGate>,
  document.getElementById('app')!,
);
