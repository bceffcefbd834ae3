import { useState } from 'preact/hooks';
import { Select } from './select.tsx';

/** The color themes; `system` follows the operating system. */
const THEMES = ['system', 'light', 'dark'] as const;

type Theme = (typeof THEMES)[number];

const KEY = 'gossip-theme';

/** Returns the theme that was selected in this browser; `system` by default. */
function storedTheme(): Theme {
  try {
    const stored = localStorage.getItem(KEY);
    return THEMES.find((theme) => theme === stored) ?? 'system';
  } catch {
    // Local storage is disabled, so there is no stored theme. A theme that the user selects then lasts only until the
    // page is closed.
    return 'system';
  }
}

/** Applies a theme and stores it. */
function chooseTheme(theme: Theme): void {
  show(theme);
  try {
    if (theme === 'system') localStorage.removeItem(KEY);
    else localStorage.setItem(KEY, theme);
  } catch {
    // Local storage is disabled, so the theme is applied but not saved.
  }
}

/** Applies the stored theme. Called before the first render, to avoid a flash of another theme. */
export function showStoredTheme(): void {
  show(storedTheme());
  // Apply the theme again when the user changes it in another tab.
  addEventListener('storage', ({ key }) => {
    if (key === KEY) show(storedTheme());
  });
}

function show(theme: Theme): void {
  document.documentElement.dataset.theme = theme;
}

const NAMES: Readonly<Record<Theme, string>> = { system: 'System', light: 'Light', dark: 'Dark' };

/** A dropdown that selects the color theme. */
export function ThemeSwitch() {
  const [chosen, setChosen] = useState(storedTheme);
  function choose(theme: string) {
    chooseTheme(theme as Theme);
    setChosen(theme as Theme);
  }
  return (
    <Select
      label="Theme"
      isLabelHidden
      value={chosen}
      options={Object.entries(NAMES)}
      onChange={choose}
    />
  );
}
