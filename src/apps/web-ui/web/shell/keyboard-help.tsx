import { useEffect, useRef } from 'preact/hooks';
import { isHandledElsewhere, type KeyGroup, keyGroups, useKeyDown } from '../keys.ts';

const EVERYWHERE: KeyGroup = {
  title: 'Everywhere',
  keys: [
    ['?', 'show keyboard shortcuts'],
    ['Esc', 'close this dialog'],
    ['Tab', 'go to the next link, button or field'],
  ],
};

/** The dialog that "?" opens. */
export function KeyboardHelp({
  isOpen,
  onOpen,
}: {
  isOpen: boolean;
  onOpen: (isOpen: boolean) => void;
}) {
  const dialog = useRef<HTMLDialogElement>(null);
  useKeyDown((event) => {
    if (event.key === '?' && !isHandledElsewhere(event)) onOpen(true);
  });
  useEffect(() => {
    if (isOpen) dialog.current?.showModal();
    else dialog.current?.close();
  }, [isOpen]);
  return (
    <dialog ref={dialog} aria-labelledby="keyboard-help" onClose={() => onOpen(false)}>
      <h2 id="keyboard-help">Keyboard shortcuts</h2>
      {isOpen &&
        [EVERYWHERE, ...keyGroups()].map(({ title, keys }) => (
          <section key={title}>
            <h3>{title}</h3>
            <dl class="keys">
              {keys.map(([key, does]) => (
                <div key={key}>
                  <dt>
                    <kbd>{key}</kbd>
                  </dt>
                  <dd>{does}</dd>
                </div>
              ))}
            </dl>
          </section>
        ))}
      <form method="dialog">
        <button type="submit">Close</button>
      </form>
    </dialog>
  );
}
