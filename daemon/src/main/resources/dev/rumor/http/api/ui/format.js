// Numbers, times and lists as text.
import { nodeTime } from "./api.js";

export const number = new Intl.NumberFormat("en");

export const plural = (count, noun) => `${number.format(count)} ${noun}${count === 1 ? "" : "s"}`;

export function formatDuration(ms) {
  if (ms < 1) return `${ms.toFixed(2)} ms`;
  if (ms < 10) return `${ms.toFixed(1)} ms`;
  if (ms < 1000) return `${Math.round(ms)} ms`;
  if (ms < 60_000) return `${(ms / 1000).toFixed(ms < 10_000 ? 1 : 0)} s`;
  const parts = { h: ms / 3_600_000, min: ms / 60_000 % 60, s: ms / 1000 % 60 };
  return Object.entries(parts).filter(([, count]) => count >= 1).map(([unit, count]) => `${Math.floor(count)} ${unit}`).join(" ");
}

export const list = names => names.length < 4 ? names.join(names.length === 2 ? " and " : ", ") : `${names.slice(0, 3).join(", ")} and ${names.length - 3} more`;

export function formatSize(bytes) {
  if (bytes < 1024) return `${bytes} B`;
  return bytes < 1024 ** 2 ? `${(bytes / 1024).toFixed(1)} KiB` : `${(bytes / 1024 ** 2).toFixed(1)} MiB`;
}

export function formatAge(time) {
  const seconds = Math.floor((nodeTime() - Date.parse(time)) / 1000);
  const [unit, name] = [[86_400, "d"], [3600, "h"], [60, "min"], [1, "s"]].find(([each]) => seconds >= each) ?? [];
  return unit ? `${Math.floor(seconds / unit)} ${name} ago` : "now";
}

// Swedish has the order of ISO 8601. The zone matters, because the commands print UTC.
export const formatTime = time => new Date(time).toLocaleString("sv", { timeZoneName: "short" });

const CONTROL = /(?![\t\n])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;
const EMOJI_OR_CONTROL = new RegExp(`([\\p{RGI_Emoji_ZWJ_Sequence}\\p{RGI_Emoji_Tag_Sequence}])|${CONTROL.source}`, "gv");

// An invisible character must not hide or reorder text. Within an emoji, it has a visible effect.
export const withVisibleControls = text => text.replace(/[\u200D\u{E007F}]/u.test(text) ? EMOJI_OR_CONTROL : CONTROL, (found, emoji) =>
  emoji === found ? found : found === "\r" ? "␍" : `‹U+${found.codePointAt(0).toString(16).toUpperCase().padStart(4, "0")}›`);

export const shorten = (text, length = 600) => text.length > length ? `${text.slice(0, length)}…` : text || "(empty)";

export const pairs = (object = {}) => Object.entries(object).map(([name, value]) => value ? `${name}=${value}` : name);
