import './run.css';
import type { View } from '../../place.ts';
import { LiveRun } from './live-run.tsx';
import { StoredRun } from './stored-run.tsx';

/** A stored run, or a running simulation. */
const RunView: View = ({ params }) => {
  const job = params.get('job');
  return job === null ? <StoredRun params={params} /> : <LiveRun key={job} id={job} />;
};

export default RunView;
