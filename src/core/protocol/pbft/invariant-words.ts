import type { PropertyTable } from '../../model/property-words.ts'

/** Name, definition and failure of each invariant. */
export const invariantWords: PropertyTable = {
  B1: {
    en: [
      'Agreement',
      'correct replicas execute the same request at each sequence number',
      'correct replicas executed different requests at one sequence number',
    ],
    'zh-CN': ['一致性', '正确的副本在每个序号上执行相同的请求', '正确的副本在同一序号上执行了不同的请求'],
  },
  B2: {
    en: [
      'Prepare Uniqueness',
      'at most one request is prepared per view and sequence number',
      'two requests were prepared for one view and sequence number',
    ],
    'zh-CN': [
      '准备唯一性',
      '每个视图的每个序号上至多一个请求完成准备',
      '同一视图的同一序号上有两个请求完成准备',
    ],
  },
  B3: {
    en: [
      'View Change Safety',
      'a committed request keeps its sequence number in all later views',
      'a later view dropped or replaced a committed request',
    ],
    'zh-CN': [
      '视图变更安全性',
      '已提交的请求在之后所有视图中保持其序号',
      '之后的视图丢弃或替换了已提交的请求',
    ],
  },
  B4: {
    en: [
      'In-Order Execution',
      'requests are executed in order, without gaps and at most once',
      'a request was executed out of order or twice',
    ],
    'zh-CN': ['顺序执行', '请求按序执行，不留空洞，且至多执行一次', '请求被乱序或重复执行'],
  },
  B5: {
    en: [
      'Pre-Prepare Validity',
      "an accepted pre-prepare comes from the primary, lies between the watermarks, is the first for its sequence number and carries a client's request",
      'a replica accepted an invalid pre-prepare',
    ],
    'zh-CN': [
      '预准备有效性',
      '被接受的预准备来自主节点、位于水位线之间、是该序号上的第一个，且携带客户端的请求',
      '副本接受了无效的预准备',
    ],
  },
  B6: {
    en: [
      'Checkpoint Stability',
      'the log is discarded only below a checkpoint with a quorum of matching digests',
      'a checkpoint lacked a quorum, or the log was discarded above it',
    ],
    'zh-CN': [
      '检查点稳定性',
      '只丢弃获得法定人数相同摘要的检查点之前的日志',
      '检查点未达法定人数，或其后的日志被丢弃',
    ],
  },
  B7: {
    en: [
      'New-View Validity',
      'a new view follows from a quorum of view-change messages',
      'a new view did not follow from a quorum of view-change messages',
    ],
    'zh-CN': ['新视图有效性', '新视图由法定人数的视图变更消息得出', '新视图并非由法定人数的视图变更消息得出'],
  },
  B8: {
    en: [
      'Reply Certificate',
      'a client accepts a result only with f + 1 matching replies',
      'a client accepted a result without a valid reply certificate',
    ],
    'zh-CN': ['答复证书', '客户端收到 f + 1 个相同的答复才接受结果', '客户端在没有有效答复证书时接受了结果'],
  },
  B9: {
    en: [
      'View Change Threshold',
      'a replica joins a view change only when f + 1 replicas ask for it',
      'a replica joined a view change that fewer than f + 1 replicas asked for',
    ],
    'zh-CN': [
      '视图变更阈值',
      '有 f + 1 个副本要求时，副本才加入视图变更',
      '提出要求的副本不足 f + 1 个，副本就加入了视图变更',
    ],
  },
  B10: {
    en: [
      'Prepared Certificate',
      'a certificate holds matching prepares from a quorum of distinct replicas',
      'a certificate lacked matching prepares from a quorum of distinct replicas',
    ],
    'zh-CN': [
      '准备证书',
      '证书含有法定人数的不同副本的相同准备消息',
      '证书缺少法定人数的不同副本的相同准备消息',
    ],
  },
  B11: {
    en: [
      'Recovery Safety',
      'disk corruption never revokes a vote or a certificate',
      'a replica lost a vote or a certificate after disk corruption',
    ],
    'zh-CN': ['恢复安全性', '磁盘损坏不会撤销任何投票或证书', '磁盘损坏后副本丢失了投票或证书'],
  },
}
