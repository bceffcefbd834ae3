import { type Message, render, type Spelling } from '../../../base/errors/index.ts';
import { spellForCommand } from '../program/running-command.ts';

/** Spells settings as flags. Advice to simulate in memory names `gossip run`, since this command has no --deployment. */
export const spellForCluster: Spelling = (setting, entry) =>
  typeof setting !== 'string' && setting.deployment === 'memory'
    ? 'gossip run'
    : spellForCommand(setting, entry);

/** Returns the text of a message of `gossip cluster`. */
export const renderForCluster = (message: Message): string => render(message, spellForCluster);
