import type { Host } from '../../../../contract/host.ts';
import type { Detail } from '../../../../contract/inspection.ts';
import { fields, tableOf } from '../../shared/details.ts';
import { newestSlot } from '../../shared/seenSet.ts';
import { type State, thresholds, versionOf, VERSIONS, voteIndex } from './state.ts';

export function inspect({ echoes, readies }: State, host: Host, _values: unknown, agent: number): Detail[] {
  const slot = newestSlot(host);
  if (slot < 0) return [];
  const { echo, deliver } = thresholds(host.n);
  return [
    ...fields({ 'Echo quorum': echo, 'Ready quorum': deliver }),
    ...tableOf('Votes on the latest update', ['Value', 'Echo', 'Ready'], VERSIONS, (name, version) => [
      name,
      echoes[voteIndex(host, agent, slot, version)],
      readies[voteIndex(host, agent, slot, version)],
    ]),
  ];
}

export function describeMessage(_kind: number, value: number): Detail[] {
  return fields({ Value: VERSIONS[versionOf(value)] });
}
