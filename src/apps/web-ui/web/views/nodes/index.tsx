import '../run/run.css';
import './nodes.css';
import { linkWith, type PageView } from '../../place.ts';
import { HostsScreen } from './hosts-screen.tsx';
import { Problems } from './screen.tsx';
import { ServicesScreen } from './services-screen.tsx';
import { useWatched } from './use-watched.ts';

/**
 * The view that shows real nodes as a replay shows a run: node services, or the nodes of hosts while a runner executes a
 * simulation on them. The URL parameter `address` selects a node service, and `node` a node of the hosts. If there are
 * both kinds, `show=hosts` chooses the hosts.
 */
const Nodes: PageView = ({ params }) => {
  const { watched, error } = useWatched();
  const { picture, history, services } = watched;
  const trouble = { problems: error === null ? [] : [error], details: watched.problems };
  const problems = [...trouble.problems, ...trouble.details];
  const wantsHosts = params.has('node') || params.get('show') === 'hosts';
  const link = (show: string | null) => linkWith('hosts', params, { show, node: null });
  if (services !== null && (picture === null || !wantsHosts)) {
    return (
      <ServicesScreen services={services} trouble={trouble} params={params}>
        {picture !== null && <a href={link('hosts')}>Show the hosts</a>}
      </ServicesScreen>
    );
  }
  if (picture !== null) {
    return (
      <HostsScreen picture={picture} history={history} problems={problems} params={params}>
        {services !== null && <a href={link(null)}>Show the node services</a>}
      </HostsScreen>
    );
  }
  return (
    <>
      <h1>Nodes</h1>
      <p class="quiet" role="status">
        {problems.length === 0 && 'Connecting to the servers… '}
        The graph appears when node services answer, or when a runner starts a run on hosts.
      </p>
      {problems.length === 0 && <progress aria-label="Connecting" />}
      <Problems problems={problems} />
    </>
  );
};

export default Nodes;
