import type { Host } from '../../../../contract/host.ts';
import type { Queue, QueueItem, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { MAX_ROW_ITEMS } from '../shared/scene.ts';
import { isWithinTarget, valueAtLevel } from './care.ts';
import type { Values } from './params.ts';
import { ACUITY_NAMES, type Patient, type TriageState } from './state.ts';

const AXIS_SECONDS = 150 * 60;
const IN_TIME: SceneStyle = { label: 'Patient within target', colour: 'blue', pale: true };
const OVERDUE: SceneStyle = { label: 'Patient past target', colour: 'pink', glyph: '!' };

const CAPTIONS: Record<Values['order'], string> = {
  acuity: 'the top row is seen first',
  first: 'the longest wait is seen first, whatever the level',
  target: 'the earliest deadline is seen first',
};

export function scenes(state: TriageState, host: Host, values: Values): Scene[] {
  const { patients, seen, waitSeconds, usesArchitecture } = state;
  const waiting = [...patients.values()].filter(({ agent }) => agent < 0);
  const toItem = (patient: Patient): QueueItem => ({
    id: patient.id,
    name: `Patient ${patient.id + 1}`,
    at: host.now - patient.arrivedAt,
    style: isWithinTarget(host, values, patient) ? IN_TIME : OVERDUE,
  });
  const queues = ACUITY_NAMES.map((name, level): Queue => {
    const queued = waiting.filter((patient) => patient.level === level);
    // Unfinished waits count too. Otherwise a level that is never reached would seem not to wait.
    const unseen = waiting.filter(({ arrivalLevel }) => arrivalLevel === level);
    const seconds = unseen.reduce((sum, { arrivedAt }) => sum + host.now - arrivedAt, waitSeconds[level]);
    const count = seen[level] + unseen.length;
    return {
      name,
      length: queued.length,
      target: 60 * Math.max(1, valueAtLevel(values.targets, level)),
      items: queued.slice(0, MAX_ROW_ITEMS).map(toItem),
      note: count > 0 ? `${(seconds / count / 60).toFixed(0)} min mean wait` : 'none yet',
    };
  });
  return [
    {
      kind: 'queues',
      label: 'Waiting room',
      caption: usesArchitecture ? undefined : CAPTIONS[values.order],
      main: !usesArchitecture,
      axis: { label: 'Time waited so far', unit: 's', max: AXIS_SECONDS },
      queues,
    },
  ];
}
