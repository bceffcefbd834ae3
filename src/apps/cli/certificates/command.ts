import { join } from 'node:path';
import type { Command } from 'commander';
import { shellWord } from '../../../base/text/index.ts';
import { makeCertificates } from '../../../server/tls/make-certificates.ts';
import { DAY_MS } from '../../../server/tls/pem.ts';
import { integerFlag } from '../flags/flags.ts';
import { parseCertificateNames } from '../flags/tls-flags.ts';
import { FORCE_FLAG } from '../output/protection.ts';
import { writeOutputs } from '../output/write-outputs.ts';
import { DocumentedCommand } from '../program/help/documented-command.ts';

interface CertificatesFlags {
  readonly days: number;
  readonly name: readonly string[];
}

/** Creates the command `gossip certificates FOLDER`, which writes the TLS certificates for a runner and its hosts. */
export function certificatesCommand(): Command {
  return new DocumentedCommand('certificates')
    .description('create TLS certificates for a runner and its hosts')
    .argument('<folder>', 'folder for the files, which only you can read')
    .option('--days <n>', 'number of days until the certificates expire', integerFlag(1, 3650), 90)
    .option(
      '--name <name,…>',
      'DNS names and IP addresses that browsers use to connect to the hosts',
      parseCertificateNames,
      ['localhost'],
    )
    .option(...FORCE_FLAG)
    .examples('gossip certificates certificates --name lab.example.org')
    .action(async (folder: string, { days, name }: CertificatesFlags) => {
      const { runner, host } = await makeCertificates(new Date(Date.now() + days * DAY_MS), name);
      const texts = {
        'ca.pem': runner.ca,
        'runner.pem': runner.cert,
        'runner-key.pem': runner.key,
        'host.pem': host.cert,
        'host-key.pem': host.key,
      };
      const files = Object.entries(texts).map(([file, content]) => ({
        path: join(folder, file),
        content,
        mode: 0o600,
      }));
      await writeOutputs(files, folder);
      console.log(`Created certificates in ${folder}, valid for ${days} days.

Start each host with ca.pem, host.pem and host-key.pem:
  gossip host --host 0.0.0.0 ${flagsFor(folder, 'host')}

Start the runner with ca.pem, runner.pem and runner-key.pem:
  gossip runner PATH --hosts HOST:50051,… ${flagsFor(folder, 'runner')}`);
    });
}

function flagsFor(folder: string, role: string): string {
  const file = (name: string) => shellWord(join(folder, `${name}.pem`));
  return `--tls-cert ${file(role)} --tls-key ${file(`${role}-key`)} --tls-ca ${file('ca')}`;
}
