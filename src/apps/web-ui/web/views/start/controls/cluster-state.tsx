import type { ComponentChildren } from 'preact';
import { useId, useState } from 'preact/hooks';
import { RUNNING_FOR } from '../../../../../../analysis/best/running-cluster.ts';

/** Chooses between a cold start and a running cluster. `children` is the field for the rounds of the latter. */
export function ClusterState({
  value,
  onInput,
  children,
}: {
  value: string;
  onInput: (text: string) => void;
  children: ComponentChildren;
}) {
  const id = useId();
  // The field stays while the user replaces its text.
  const [isEditing, setEditing] = useState(false);
  const isRunning = value !== '';
  const option = (title: string, isChecked: boolean, text: string) => (
    <label class="pill">
      <input type="radio" name={id} checked={isChecked} onChange={() => onInput(text)} />
      {title}
    </label>
  );
  return (
    <div>
      <fieldset class="pills">
        <legend>
          <b>State of the cluster</b>
        </legend>
        {option('Cold start', !isRunning, '')}
        {option('Running cluster', isRunning, `${RUNNING_FOR}`)}
      </fieldset>
      <div onFocusIn={() => setEditing(true)} onFocusOut={() => setEditing(false)}>
        {(isRunning || isEditing) && children}
      </div>
    </div>
  );
}
