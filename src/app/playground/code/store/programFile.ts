import { programsOf, sourceParam } from '../../../../engine/contract/program.ts';
import { decodeText } from '../../../../input/decode.ts';
import { withContext } from '../../../../input/report.ts';
import { CODE_NOTICE } from '../../../../programs/limits.ts';
import { blankStarter, programFileScenario } from '../../../../programs/starters.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import { getCodeEditor } from './codeEditor.ts';
import { draftStore } from './drafts.ts';

const CHARTS = {
  protocol: ['rate:world.sent'],
  learner: ['learner.meanReward'],
  architecture: ['environment.stepsRight'],
};

/** Opens a program in the Code tab and runs it. One that cannot start stays in the editor with its error. */
export async function openProgramFile(controller: PlaygroundController, file: File): Promise<void> {
  // A character takes at most four bytes.
  if (file.size > 4 * sourceParam.maxLength)
    throw new RangeError(
      `${file.name}: ${file.size} bytes; expected a program of at most ${sourceParam.maxLength} characters`,
    );
  const bytes = new Uint8Array(await file.arrayBuffer());
  const scenario = programFileScenario(
    withContext(file.name, () => decodeText(bytes)).replaceAll('\r\n', '\n'),
  );
  const [program] = programsOf(scenario);
  const editor = getCodeEditor(controller);
  // Otherwise the Code tab would fill the editor with the running program when it appears.
  editor.follow(controller.state.document.scenario);
  controller.setView({ main: 'code' });
  if (await editor.startFrom({ ...blankStarter, ...program, scenario, charts: CHARTS[program.family] }))
    controller.store.setState({ report: { title: `Opened ${file.name}.`, lines: [CODE_NOTICE] } });
}

/** Shows a program of Your work in the Code tab, without running it. */
export function openStoredProgram(controller: PlaygroundController, id: string): void {
  const draft = draftStore.getState().get(id);
  if (!draft) throw new RangeError('This program is not stored in this browser.');
  const editor = getCodeEditor(controller);
  editor.follow(controller.state.document.scenario);
  controller.setView({ main: 'code' });
  editor.openDraft(id, draft);
}
