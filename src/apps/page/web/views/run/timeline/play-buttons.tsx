interface PlayButtonsProps {
  readonly isPlaying: boolean;
  readonly onToggle: () => void;
  /** What a step is called, such as "round". */
  readonly step: string;
  readonly onStep: (steps: -1 | 1) => void;
}

/** The buttons of a timeline: play or pause, and a step back or forward. */
export function PlayButtons({ isPlaying, onToggle, step, onStep }: PlayButtonsProps) {
  return (
    <>
      <button
        type="button"
        class="main play"
        aria-label={isPlaying ? 'Pause' : 'Play'}
        title={isPlaying ? 'Pause (space)' : 'Play (space)'}
        onClick={onToggle}
      >
        <svg viewBox="0 0 20 20" aria-hidden="true">
          <path d={isPlaying ? 'M5 3h4v14H5zM11 3h4v14h-4z' : 'M6 3l11 7-11 7z'} />
        </svg>
      </button>
      <div class="steps">
        <button
          type="button"
          aria-label={`Previous ${step}`}
          title={`Previous ${step} (←)`}
          onClick={() => onStep(-1)}
        >
          ‹
        </button>
        <button
          type="button"
          aria-label={`Next ${step}`}
          title={`Next ${step} (→)`}
          onClick={() => onStep(1)}
        >
          ›
        </button>
      </div>
    </>
  );
}
