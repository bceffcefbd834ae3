import { Name } from '../../name.tsx';

/** Shows why a comparison failed, and lets the user remove contestants from it. */
export function Refused({
  error,
  list,
  onRemove,
}: {
  error: string;
  list: readonly string[];
  onRemove: (contestant: string) => void;
}) {
  return (
    <div class="notice">
      <p class="wrong" role="alert">
        {error}
      </p>
      <ul>
        {list.map((contestant) => (
          <li key={contestant} class="row">
            <Name text={contestant} />
            <button
              type="button"
              aria-label={`Remove ${contestant}`}
              onClick={() => onRemove(contestant)}
            >
              Remove
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}
