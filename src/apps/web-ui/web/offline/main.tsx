import '../style.css';
import '../shell/shell.css';
import { createRouterTransport } from '@connectrpc/connect';
import { render } from 'preact';
import { BestService } from '../../../../base/gen/gossip/v1/best_pb.ts';
import { SimulationService } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { App } from '../app.tsx';
import { createSimulationClient } from '../calls/client.ts';
import { setSearchTransport } from '../calls/searches.ts';
import LayoutWorker from '../graph/layout/layout.worker.ts?worker&inline';
import { setLayoutWorker } from '../graph/layout/start-worker.ts';
import icon from '../icon.svg?inline';
import { showStoredTheme } from '../theme.tsx';
import { exportedHandlers, exportedSearchHandlers } from './handlers.ts';
import { EXPORTED_ID, unpackExported } from './unpack.ts';

const link = document.createElement('link');
link.rel = 'icon';
link.href = icon;
document.head.append(link);
showStoredTheme();
setLayoutWorker(() => new LayoutWorker());
const app = document.getElementById('app')!;
try {
  const packed = document.getElementById(EXPORTED_ID)?.textContent ?? '';
  const exported = await unpackExported(packed);
  const transport = createRouterTransport(({ service }) => {
    service(SimulationService, exportedHandlers(exported));
    service(BestService, exportedSearchHandlers(exported));
  });
  setSearchTransport(transport);
  const client = createSimulationClient(transport);
  // Expose the client, so that users can call its methods from the browser console.
  Object.assign(globalThis, { gossip: client });
  render(<App client={client} />, app);
} catch (error) {
  app.textContent = (error as Error).message;
}
