/** The page's mark: a node that heard the rumor, one that just did, and one that has not yet. */
export function Mark() {
  return (
    <svg class="mark" viewBox="0 0 32 32" aria-hidden="true">
      <path class="edge" d="M8 23 15 8l8.4 9.6" />
      <circle class="heard" cx="8" cy="23" r="6" />
      <circle class="news" cx="15" cy="8" r="4.8" />
      <circle class="unheard" cx="25.6" cy="20.2" r="3.4" />
    </svg>
  );
}
