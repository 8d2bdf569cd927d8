import { programsOf, sourceParam } from '../../../../engine/contract/program.ts';
import { decodeText } from '../../../../input/decode.ts';
import { withContext } from '../../../../input/report.ts';
import { CODE_NOTICE } from '../../../../programs/limits.ts';
import { blankStarter, programFileScenario } from '../../../../programs/starters.ts';
import { fileNameOf, titleOfFile } from '../../../common/download.ts';
import { navigate } from '../../../common/store/route.ts';
import { newWorkId } from '../../../common/store/work/items.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import { getCodeEditor } from './codeEditor.ts';
import { declaredNameOf, draftLink, draftStore, isExercise, programWork } from './drafts.ts';
import { asProgramsOwn } from './programScenario.ts';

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
  const { source } = program;
  const [known] =
    [...draftStore.getState()].find(([id, draft]) => draft.source === source && !isExercise(id)) ?? [];
  if (known) return navigate(draftLink(known));
  const editor = getCodeEditor(controller);
  // Otherwise the Code tab would fill the editor with the running program when it appears.
  editor.follow(controller.state.document.scenario);
  controller.setView({ main: 'code' });
  const id = newWorkId();
  const [title, fileTitle] = [declaredNameOf(source), titleOfFile(file.name)];
  // Download names a file after the declared name, whose spelling is the better one.
  const name = fileNameOf(title) === fileNameOf(fileTitle) ? undefined : fileTitle;
  programWork.save(id, { ...program, base: source, savedAt: Date.now() }, { title, name });
  if (await editor.startFrom({ ...blankStarter, ...program, scenario, charts: CHARTS[program.family] }, id))
    controller.store.setState({ report: { title: `Opened ${file.name}.`, lines: [CODE_NOTICE] } });
}

/** Shows a program of Your work in the Code tab, without running it. */
export async function openStoredProgram(controller: PlaygroundController, id: string): Promise<void> {
  const draft = draftStore.getState().get(id);
  if (!draft) throw new RangeError('This program is not stored in this browser.');
  const { document, work } = asProgramsOwn(controller.state, id);
  if (work !== controller.state.work) await controller.open(document, { origin: { work } });
  const editor = getCodeEditor(controller);
  editor.follow(controller.state.document.scenario);
  controller.setView({ main: 'code' });
  editor.openDraft(id, draft);
}
