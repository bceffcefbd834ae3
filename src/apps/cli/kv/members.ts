import type { Command } from 'commander';
import type { MemberInfo } from '../../../member/membership/member-list.ts';
import { DocumentedCommand } from '../program/help/documented-command.ts';
import { clientOptions, createFormatOption, type FormatFlags, openClient } from './client-flags.ts';

/** Creates `gossip members`. */
export function membersCommand(): Command {
  const command = new DocumentedCommand('members')
    .summary('list the members of a running cluster')
    .description(
      'list the members of a running cluster, as one node knows them\n\nMembers that have failed or left stay in the list for a day. If the node requires a token, set GOSSIP_TOKEN.',
    )
    .addOption(createFormatOption())
    .examples('gossip members', 'gossip members --node 10.0.0.7:50051 --format json');
  return clientOptions(command).action(async (flags: FormatFlags) => {
    const members = await (await openClient(flags)).listMembers();
    if (flags.format === 'json') return console.log(JSON.stringify(members, null, 2));
    const { plainTable } = await import('../terminal/table.ts');
    console.log(
      plainTable(['name', 'status', 'since', 'address', 'zone', 'tags'], members.map(toRow), []),
    );
  });
}

function toRow({ name, status, sinceMs, address, zone, tags }: MemberInfo): string[] {
  const since = new Date(sinceMs).toISOString().replace(/\.\d+/, '');
  const pairs = Object.entries(tags).map((pair) => pair.join('='));
  return [name, status, since, address, zone, pairs.join()];
}
