/** Chinese translations of the messages about the stored draft and other unreadable files in the data folder. */

export const draftPhrases: { readonly [english: string]: string } = {
  'the draft names an unknown protocol, "{0}"': '草稿使用了未知的协议“{0}”',
  '{0} could not be read and was kept as {1}: {2}': '无法读取 {0}，已将其保留为 {1}：{2}',
}
