/** Tells the labs that an instructor has added from the course's own. */
import type { Lab } from '../kit/manifest.ts';

const BUILT_IN_FOLDERS = [
  'lab1-rpc',
  'lab2-mapreduce',
  'lab3-raft',
  'lab4-kv',
  'lab5-sharding',
  'lab6-gossip',
  'lab7-project',
];

export const isAddedLab = ({ folder }: Lab): boolean => !BUILT_IN_FOLDERS.includes(folder);

/** Whether handouts and sites must leave out a lab's solution. The course's own are public. */
export const hasSecretSolution = (lab: Lab): boolean => isAddedLab(lab) && !lab.releasesSolution;
