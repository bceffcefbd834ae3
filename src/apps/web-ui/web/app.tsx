import type { ComponentChildren } from 'preact';
import { lazy, Suspense } from 'preact/compat';
import {
  useEffect,
  useErrorBoundary,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'preact/hooks';
import { ClientProvider, type SimulationClient } from './calls/client.ts';
import { ConnectionProvider, createConnection } from './calls/connection.ts';
import { ServerProvider } from './calls/server.ts';
import { errorText, useCall } from './calls/use-request.ts';
import { type PageView, placeLink, usePlace, type ViewName } from './place.ts';
import { Banner } from './shell/banner.tsx';
import { DropTarget } from './shell/drop-target.tsx';
import { Header } from './shell/header.tsx';
import { KeyboardHelp } from './shell/keyboard-help.tsx';
import { showTitle } from './title.ts';

/** Each view's code is loaded when the view is first shown. */
const VIEWS: Readonly<Record<Exclude<ViewName, 'ask'>, PageView>> = {
  simulations: lazyView(() => import('./views/simulations/index.tsx')),
  run: lazyView(() => import('./views/run/index.tsx')),
  time: lazyView(() => import('./views/time/index.tsx')),
  compare: lazyView(() => import('./views/compare/index.tsx')),
  start: lazyView(() => import('./views/start/index.tsx')),
  best: lazyView(() => import('./views/best/index.tsx')),
  hosts: lazyView(() => import('./views/nodes/index.tsx')),
  entries: lazyView(() => import('./views/entries/index.tsx')),
};

const TITLES: Readonly<Record<ViewName, string>> = {
  simulations: '',
  run: 'Run',
  time: 'Timed run',
  compare: 'Compare',
  start: 'New simulation',
  best: 'Fastest strategy',
  hosts: 'Nodes',
  entries: 'Entries',
  ask: 'Questions',
};

interface AppProps {
  readonly client: SimulationClient;
  /**
   * Loads the Questions view. Absent in an exported page (a standalone HTML file), which would otherwise have to
   * include the event engine.
   */
  readonly loadQuestions?: () => Promise<{ default: PageView }>;
}

/** The root component. */
export function App({ client, loadQuestions }: AppProps) {
  const questions = useMemo(() => loadQuestions && lazyView(loadQuestions), [loadQuestions]);
  const connection = useMemo(() => createConnection(client), [client]);
  useEffect(() => connection.start(), [connection]);
  return (
    <ClientProvider value={client}>
      <ConnectionProvider value={connection}>
        <Page questions={questions} />
      </ConnectionProvider>
    </ClientProvider>
  );
}

function Page({ questions }: { questions: PageView | undefined }) {
  const { view: named, params } = usePlace();
  const view = named === 'ask' && questions === undefined ? 'simulations' : named;
  const server = useCall('getServer', {});
  const [isHelpOpen, setHelpOpen] = useState(false);
  // A layout effect runs before the view's own effects, so the view can override this default title.
  useLayoutEffect(() => showTitle(TITLES[view]), [view]);
  useHeadingFocus(view);
  const Shown = view === 'ask' ? questions! : VIEWS[view];
  return (
    <ServerProvider value={server}>
      <button type="button" class="skip" onClick={skipToContent}>
        Skip to content
      </button>
      <Header view={view} onHelp={() => setHelpOpen(true)} />
      <Banner />
      <main id="main" tabIndex={-1}>
        <Boundary key={view}>
          <Suspense fallback={<p class="quiet">Loading…</p>}>
            <Shown params={params} />
          </Suspense>
        </Boundary>
      </main>
      <KeyboardHelp isOpen={isHelpOpen} onOpen={setHelpOpen} />
      <DropTarget />
    </ServerProvider>
  );
}

/**
 * Moves the focus to the main content. A plain link to #main would leave the view, because routing uses the URL
 * fragment.
 */
function skipToContent(): void {
  document.getElementById('main')?.focus();
}

function lazyView(load: () => Promise<{ default: PageView }>): PageView {
  return lazy(() =>
    load().catch((cause) => {
      throw new PartMissing('part of this page could not be loaded', { cause });
    }),
  );
}

/**
 * Thrown if a view's code cannot be loaded, because the server is unreachable or now serves a newer version of the web
 * UI.
 */
class PartMissing extends Error {
  override readonly name = 'PartMissing';
}

/** An error boundary: shows an error thrown by its descendants, and ways to recover. */
function Boundary({ children }: { children: ComponentChildren }) {
  const [error, tryAgain] = useErrorBoundary((error) => console.error(error));
  if (error === undefined) return <>{children}</>;
  // Browsers do not retry an import that failed, so only reloading the page helps.
  const isMissing = error instanceof PartMissing;
  return (
    <div role="alert" class="notice">
      <h1>This page could not be displayed</h1>
      <p class="wrong">{errorText(error)}</p>
      {isMissing && <p>The server is unreachable, or it has a newer version of this page.</p>}
      <p>Stored results are safe, and running simulations continue.</p>
      <p class="row">
        {!isMissing && (
          <button type="button" class="main" onClick={tryAgain}>
            Try again
          </button>
        )}
        <button type="button" class={isMissing ? 'main' : ''} onClick={() => location.reload()}>
          Reload the page
        </button>
        <a href={placeLink('simulations')}>All simulations</a>
      </p>
    </div>
  );
}

/**
 * Moves the focus to the view's heading when the view changes, so that screen readers continue reading there. It waits
 * until the new view has loaded. It does nothing on the initial page load, when screen readers start at the top of the
 * page anyway.
 */
function useHeadingFocus(view: string): void {
  const before = useRef(view);
  useEffect(() => {
    if (before.current === view) return;
    before.current = view;
    scrollTo(0, 0);
    return waitForElement('main h1', (heading) => {
      heading.tabIndex = -1;
      heading.focus({ preventScroll: true });
    });
  }, [view]);
}

function waitForElement(selector: string, found: (element: HTMLElement) => void): () => void {
  const check = () => {
    const element = document.querySelector<HTMLElement>(selector);
    if (element === null) return;
    observer.disconnect();
    found(element);
  };
  const observer = new MutationObserver(check);
  observer.observe(document.body, { childList: true, subtree: true });
  check();
  return () => observer.disconnect();
}
