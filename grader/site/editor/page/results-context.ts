import type { EditorContext } from '../text/commands.ts';
import type { PassingVersions } from '../work/passing-versions.ts';
import type { ReplacedProgress } from '../work/replaced-progress.ts';
import type { SafeStorage } from '../../storage/safe-storage.ts';
import type { ViewSettings } from '../work/view-settings.ts';
import type { Work } from '../work/work.ts';
import type { CodePane } from './code-pane.ts';
import type { Act } from './elements.ts';
import type { Guide } from './guide.ts';
import type { ProgramFiles } from './program-files.ts';
import type { StorageGuard } from './storage-guard.ts';
import type { TypeHelp } from './type-help.ts';

/** The parts of the editor that grading and its displays work with. */
export type ResultsContext = {
  readonly place: EditorContext;
  readonly storage: SafeStorage;
  readonly layout: ViewSettings;
  readonly work: Work;
  readonly program: ProgramFiles;
  readonly passingVersions: PassingVersions;
  readonly replaced: ReplacedProgress;
  readonly guard: StorageGuard;
  readonly guide: Guide;
  readonly code: CodePane;
  readonly types: TypeHelp;
  readonly act: Act;
};
