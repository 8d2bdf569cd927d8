/** A recorded log beside a question's Curve. It has no scenario, so it plays on the clock without a Playground run. */
import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { prefersReducedMotion } from '../common/store/motion.ts';
import { useAsync } from '../common/useAsync.ts';
import { Pane, SideBySide } from '../playground/compare/SideBySide.tsx';
import { RecordedRun } from '../session/recordedRun.ts';
import { connectTraceWorker } from '../traces/store/connection.ts';
import { RunInspector } from '../views/inspector/RunInspector.tsx';
import type { Selection } from '../views/network/draw/selection.ts';
import { SequenceDiagram } from '../views/sequence/SequenceDiagram.tsx';
import { Transport } from '../views/transport/Transport.tsx';
import { useQuestion } from './context.ts';

const LABEL = 'Example log';

/** Loads a log from `public/recordings`. Each entry takes one second. */
async function openLog(name: string): Promise<RecordedRun> {
  const text = await (await fetch(`./recordings/${name}.json`)).text();
  const connection = connectTraceWorker();
  try {
    return new RecordedRun(await connection.guard(connection.remote.readRecording(text, name)));
  } finally {
    connection.close();
  }
}

export function ExampleLog({ name }: { name: string }): ReactNode {
  const [{ question }, { playground }] = useQuestion();
  const { clock } = playground;
  const { value: log, error } = useAsync(name, () => openLog(name));
  const [selection, onSelect] = useState<Selection | null>(null);
  useEffect(() => {
    if (!log) return;
    clock.setPace(question.run.pace);
    void clock.seek(0);
    if (!prefersReducedMotion()) clock.play();
    return clock.attach(log);
  }, [log, clock, question.run.pace]);
  const card = log && selection && (
    <div className="inspector-card">
      <RunInspector source={log} {...{ clock, selection, onSelect }} />
    </div>
  );
  return (
    <div className="playground-view question-runs">
      <div className="playground-compare">
        <SideBySide count={1} picture="sequence" note={<a href="#traces">Open your own log in Traces</a>}>
          <Pane label={LABEL} header={<h2 className="playground-run-name">{LABEL}</h2>} error={error}>
            {log && (
              <SequenceDiagram
                {...{ clock, selection, onSelect }}
                data={log.data}
                caption={LABEL}
                runName={LABEL}
                inspect={(target) => log.inspect(target)}
                compact
              />
            )}
          </Pane>
        </SideBySide>
        {card}
      </div>
    </div>
  );
}

export function LogPlayback({ shortcuts }: { shortcuts: boolean }): ReactNode {
  const { clock } = useQuestion()[1].playground;
  const { time, end, playing, speed } = useStore(clock.status);
  return (
    <Transport
      {...{ time, playing, speed, shortcuts }}
      end={end || 1}
      onToggle={() => clock.toggle()}
      onStep={(direction) => void clock.step(direction)}
      onReset={() => void clock.seek(0)}
      onSeek={(next) => void clock.seek(next)}
      onSpeed={(next) => clock.setSpeed(next)}
    />
  );
}
