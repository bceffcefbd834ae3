import { useConnection } from '../calls/connection.ts';
import { useServer } from '../calls/server.ts';
import { placeLink, type ViewName } from '../place.ts';
import { ThemeSwitch } from '../theme.tsx';

/** The web UI's header: navigation, the location of the results, the theme switch and help. */
export function Header({ view, onHelp }: { view: ViewName; onHelp: () => void }) {
  const { state } = useConnection();
  const { value: server } = useServer();
  const links: (readonly [ViewName, string])[] = [
    ['simulations', 'Overview'],
    ['compare', 'Compare'],
  ];
  if (state !== 'none') links.push(['ask', 'Questions'], ['start', 'New simulation']);
  if ((server?.hosts.length ?? 0) > 0) links.push(['hosts', 'Nodes']);
  if (server?.hasEntries || view === 'entries') links.push(['entries', 'Entries']);
  return (
    <header>
      <a class="brand" href={placeLink('simulations')}>
        <Mark />
        gossip
      </a>
      <nav aria-label="Views">
        {links.map(([name, title]) => (
          <a key={name} href={placeLink(name)} aria-current={view === name ? 'page' : undefined}>
            {title}
          </a>
        ))}
        {state !== 'none' && <a href="playground.html">Playground</a>}
      </nav>
      <div class="aside">
        {server !== undefined && (
          <span class="quiet storage" title={server.storage}>
            {server.storage}
          </span>
        )}
        <ThemeSwitch />
        <button
          type="button"
          class="help"
          onClick={onHelp}
          aria-label="Keyboard shortcuts"
          title="Keyboard shortcuts (?)"
        >
          ?
        </button>
      </div>
    </header>
  );
}

/** The logo: one node that has received the rumor, one that just received it, and one that has not received it yet. */
export function Mark() {
  return (
    <svg class="mark" viewBox="0 0 32 32" aria-hidden="true">
      <path class="edge" d="M8 23 15 8l8.4 9.6" />
      <circle class="informed" cx="8" cy="23" r="6" />
      <circle class="news" cx="15" cy="8" r="4.8" />
      <circle class="uninformed" cx="25.6" cy="20.2" r="3.4" />
    </svg>
  );
}
