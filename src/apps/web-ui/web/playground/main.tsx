import '../style.css';
import '../shell/shell.css';
import '../views/run/run.css';
import './playground.css';
import { createRouterTransport } from '@connectrpc/connect';
import { render } from 'preact';
import { useEffect, useLayoutEffect } from 'preact/hooks';
import { SimulationService } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { ClientProvider, createSimulationClient } from '../calls/client.ts';
import LayoutWorker from '../graph/layout/layout.worker.ts?worker&inline';
import { setLayoutWorker } from '../graph/layout/start-worker.ts';
import { usePlace } from '../place.ts';
import { Mark } from '../shell/header.tsx';
import { showStoredTheme, ThemeSwitch } from '../theme.tsx';
import { LESSONS, LessonView } from './lesson-view.tsx';
import { Sandbox } from './sandbox.tsx';
import { createExperimentHandlers } from './use-experiment.ts';

const app = document.getElementById('app')!;
/** The file of `gossip page playground` has no web UI beside it, even if a web server delivers it. */
const isServed = app.hasAttribute('data-served');

/** The playground's root component. The URL fragment selects a lesson or the sandbox. */
function Playground() {
  const { path, params } = usePlace();
  const isSandbox = path === 'play';
  const lesson = LESSONS.find(({ name }) => name === path) ?? LESSONS[0];
  const title = isSandbox ? 'Sandbox' : lesson.title;
  useEffect(() => {
    document.title = `${title} · gossip`;
  }, [title]);
  // The link to the next lesson is at the end of the page, and a browser keeps its place when only the fragment changes.
  useLayoutEffect(() => {
    scrollTo(0, 0);
  }, [title]);
  const current = (is: boolean) => (is ? 'page' : undefined);
  return (
    <>
      <header>
        <a class="brand" href="#/">
          <Mark />
          gossip
        </a>
        <nav aria-label="Lessons">
          {LESSONS.map((entry) => (
            <a
              key={entry.name}
              href={`#/${entry.name}`}
              aria-current={current(!isSandbox && entry === lesson)}
            >
              {entry.short ?? entry.title}
            </a>
          ))}
          <a href="#/play" aria-current={current(isSandbox)}>
            Sandbox
          </a>
        </nav>
        <div class="aside">
          {isServed && <a href="./">Back to the web UI</a>}
          <ThemeSwitch />
        </div>
      </header>
      <main>
        {isSandbox ? (
          <Sandbox params={params} />
        ) : (
          <LessonView key={lesson.name} lesson={lesson} params={params} />
        )}
      </main>
    </>
  );
}

const client = createSimulationClient(
  createRouterTransport(({ service }) => service(SimulationService, createExperimentHandlers())),
);

showStoredTheme();
setLayoutWorker(() => new LayoutWorker());
render(
  <ClientProvider value={client}>
    <Playground />
  </ClientProvider>,
  app,
);
