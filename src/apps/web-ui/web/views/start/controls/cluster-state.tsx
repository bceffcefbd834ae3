import { useId } from 'preact/hooks';

/** Chooses between a running cluster and a cold start. */
export function ClusterState({
  isRunning,
  onChange,
}: {
  isRunning: boolean;
  onChange: (fields: { runningFor: string; schedule: string }) => void;
}) {
  const id = useId();
  const option = (title: string, isChecked: boolean, schedule: string) => (
    <label class="pill">
      <input
        type="radio"
        name={id}
        checked={isChecked}
        onChange={() => onChange({ runningFor: '', schedule })}
      />
      {title}
    </label>
  );
  return (
    <fieldset class="pills">
      <legend>
        <b>State of the cluster</b>
      </legend>
      {option('Running cluster', isRunning, '')}
      {option('Cold start', !isRunning, 'ascending')}
    </fieldset>
  );
}
